/**
 * Adapts a move (one action of a step's solution) when the learner has made an equally valid choice, such as another
 * cluster name.
 */
import type { Click } from './action.ts';
import { tabOf } from './browser.ts';
import type { ClickTarget } from './make-gesture.ts';
import type { ClickPathMove } from './path.ts';
import { readDialog } from './press.ts';

/** Dialog fields that accept any valid value unless the task names one, because no later click depends on them. */
const LEARNER_CHOSEN_FIELDS = ['clustername', 'comment', 'description'];

function adaptClick(click: Click, task: string, { browser, world, text }: ClickTarget): Click {
  const { host, resource, action, values } = click;
  const { dialog, pages } = tabOf(browser, host);
  // Accept the node's system log in place of the service's log: it includes the service's lines, and its page has the
  // same name.
  if (action === 'service.log' && pages.node === 'syslog') return { host, resource, page: 'syslog' };
  if (!values || !dialog || dialog.action !== action) return click;
  const filled = readDialog({ world, host, text }, dialog)?.filled;
  const adaptedValues = Object.entries(values).map(([name, value]) => {
    const acceptsAnyValue = LEARNER_CHOSEN_FIELDS.includes(name) && !task.includes(value);
    const entered = name in dialog.entered && !filled?.problems[name] && filled?.values[name];
    return [name, (acceptsAnyValue && entered) || value];
  });
  return { ...click, values: Object.fromEntries(adaptedValues) };
}

export function adaptMoveToLearner(
  move: ClickPathMove,
  task: string,
  clickTarget: ClickTarget,
): ClickPathMove {
  return move.kind === 'click' ? { ...move, click: adaptClick(move.click, task, clickTarget) } : move;
}
