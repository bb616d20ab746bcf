/** Lists a learner's actions with their simulated times. */
import type { Journal } from '#course/assignment/hand-in.ts';
import { plainText } from '#course/assignment/plain-text.ts';
import type { Input } from '#simulator/kernel/types.ts';
import { useLang } from '../ui/frame/lang.ts';
import { actionText } from './action-text.ts';
import './action-list.css';
import { clockText } from '#i18n/duration.ts';

interface Props {
  /** Inputs that a simulation has accepted. */
  readonly entries: Journal['entries'];
}

export function ActionList({ entries }: Props) {
  const lang = useLang();
  return (
    <ol class="action-list">
      {entries.map(({ atMs, input }, index) => {
        const text = actionText(input as Input, lang);
        return text === '' ? null : (
          <li key={`${index} ${atMs}`}>
            <span>{clockText(atMs)}</span>{' '}
            {input.kind.startsWith('shell.') ? <code>{plainText(text)}</code> : <span>{text}</span>}
          </li>
        );
      })}
    </ol>
  );
}
