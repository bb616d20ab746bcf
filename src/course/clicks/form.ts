/** @deprecated Use `src/course/web-interface/form.ts`. */
export { type Field, type Option, optionsFor, type Values } from '../web-interface/form.ts';
