/** @deprecated Use `src/course/web-interface/menus.ts`. */
export { DATACENTER } from '../web-interface/menus.ts';
