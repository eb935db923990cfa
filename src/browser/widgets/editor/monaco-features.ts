/**
 * Imports Monaco's optional features up front. Its TypeScript support would load them just after the first
 * editor is created, too late to register their services, which later editors would then lack.
 */
import 'monaco-editor/internal/common/workers.js';
import 'monaco-editor/languages/definitions/typescript/register.js';
// Services that the lazy-loaded TypeScript features need. Monaco fixes its set of services when the first
// editor is created.
import 'monaco-editor/editor/common/services/treeViewsDndService.js';
import 'monaco-editor/editor/contrib/codelens/browser/codeLensCache.js';
