/** @deprecated Use `src/course/web-interface/command-line.ts`. */
export { changedOptions, commandLine, readArguments } from '../web-interface/command-line.ts';
