/** @deprecated Use `tests/unit/course/web-interface/clicker.ts`. */
export { expectRoundTrip, openClicker } from '../web-interface/clicker.ts';
