// This file is JavaScript because the library's types would give the whole engine the globals of Node.js.
export { getBOMEncoding } from '@exodus/bytes/encoding-lite.js';
