/** @deprecated Use `src/simulator/os/files/local-space.ts`. */
export { dropFile, placeFile } from './files/local-space.ts';
