/** Extracts the demo's output for its written transcript. */
import { typedCommands } from '#course/demo/typed-commands.ts';
import type { Exercise } from '#course/exercise/exercise.ts';
import type { Lang } from '#i18n/language.ts';
import { isHighlighted } from '#widgets/workbench/terminal/line-style.ts';
import { screenOf } from '#widgets/workbench/terminal/screen.ts';
import { typedDemoAt } from '../worlds/demo-steps.ts';

/** Returns the lines that the terminal highlights in each step. */
export async function highlightedLines(
  { steps }: Exercise,
  lang: Lang,
): Promise<readonly (readonly string[])[]> {
  const { world, marks } = await typedDemoAt(lang, steps.length);
  return steps.map((step, index) => {
    const output = world.output.slice(marks[index]?.output, marks[index + 1]?.output);
    const { lines } = screenOf(output, typedCommands(step).at(-1)?.host ?? '');
    return lines.filter((line) => isHighlighted(line, step.show));
  });
}
