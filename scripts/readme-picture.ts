/** Copies the story's poster from the built book to the README: `npm run generate:readme-picture`. */
import sharp from 'sharp';

// The package ships the picture, and a palette makes it much smaller.
await sharp('dist/cards/one-pod.png').png({ palette: true }).toFile('docs/poster.png');
