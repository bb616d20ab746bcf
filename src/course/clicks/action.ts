/** @deprecated Use `src/course/web-interface/action.ts`. */
export { type Action, type Context, confirmation } from '../web-interface/action.ts';
