import { readFileSync } from 'node:fs';
import { lessonComponents } from '../../../src/site/build/lesson-imports.ts';
import { viewOf } from '../../../src/site/figures/small/view.ts';

const FIGURES = '../../../src/site/figures/';
const VIEW_MODULES = import.meta.glob('../../../src/site/figures/small/**/*views.tsx', { eager: true });

/** The Preact component that a lesson gets for `<NAME view state>`. */
export function figureView(name: string, view: string, state?: number) {
  const [, path] = /import \{ VIEWS \} from '\.\/(.+)'/.exec(
    readFileSync(lessonComponents().get(name), 'utf8'),
  );
  return viewOf(name, VIEW_MODULES[FIGURES + path].VIEWS, view, state);
}
