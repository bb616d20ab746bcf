/**
 * The input in which the learner guesses a duration of downtime or data loss. It starts empty, so that nothing
 * suggests an answer.
 */

import { accepted, type Checked, type Issue } from '#availability/issue.ts';
import { formatDuration, formatHours, readDuration } from '#availability/notation/duration.ts';
import type { Duration } from '#availability/notation/time-unit.ts';
import { fieldNote } from '../../ui/controls/reading-note.ts';
import { TextField } from '../../ui/controls/TextField.tsx';
import { useDraft } from '../../ui/controls/useDraft.ts';
import { useLang } from '../../ui/frame/lang.ts';
import { guessRange } from './model.ts';
import { betTexts } from './texts.ts';

interface Props {
  readonly id: string;
  readonly label: string;
  readonly value: Duration | undefined;
  readonly issue: Issue | undefined;
  readonly onChange: (value: Duration | undefined) => void;
}

export function GuessField({ id, label, value, issue, onChange }: Props) {
  const lang = useLang();
  const format = (guess: Duration | undefined) => (guess ? formatDuration(guess, lang) : '');
  const zeroWords = betTexts(lang)('zeroWords').split(', ');
  const read = (text: string): Checked<Duration | undefined> => {
    const typed = text.trim().toLowerCase();
    if (typed === '') return accepted(undefined);
    return readDuration(zeroWords.includes(typed) ? '0' : text, lang, 's', guessRange);
  };
  const draft = useDraft<Duration | undefined>({
    value,
    format,
    read,
    explain: (text) => fieldNote(text, lang, 's', guessRange),
    onChange,
  });
  return (
    <TextField
      id={id}
      label={label}
      draft={draft}
      notation={{ limit: (hours) => formatHours(hours, lang), example: '90 s' }}
      lastValidText={value ? formatDuration(value, lang) : undefined}
      issue={issue}
    />
  );
}
