/**
 * The entry point through which start-container.ts lazily loads the simulated kernel and the images'
 * programs.
 */
export { runPrograms, startAllProcesses } from './container-processes.ts';
export { findProgram } from './missing-program.ts';
