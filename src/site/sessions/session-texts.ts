/** The translated captions of a lesson's transcript: everything except commands and output. */
import de from '../../../content/i18n/session.de.json' with { type: 'json' };
import en from '../../../content/i18n/session.en.json' with { type: 'json' };
import { formatNumber, significant } from '../../availability/notation/format-number.ts';
import type { ScriptLine } from '../../course/script/play.ts';
import type { Lang } from '../../i18n/language.ts';
import { type Texts, tableFor, textsFor } from '../../i18n/texts.ts';
import { faultSentence } from '../../widgets/workbench/fault-sentence.ts';
import type { DemoStage } from './demo-stages.ts';

export function sessionTexts(lang: Lang): Texts<keyof typeof de> {
  return textsFor(lang, { de, en });
}

/** Describes a transcript's starting point: the scenario (by name if it has no description), then the demo stage. */
export function startText(lang: Lang, start: string, stage?: DemoStage): string {
  const keys = Object.keys(tableFor(lang, { de, en }));
  const key = keys.find((one): one is keyof typeof de => one === `start.${start}`);
  const text = sessionTexts(lang);
  const begin = key ? text(key) : start;
  return stage === undefined ? begin : `${begin}; ${text(`stage.${stage}`)}`;
}

function spanText(lang: Lang, ms: number): string {
  const text = sessionTexts(lang);
  const number = (value: number) => formatNumber(value, lang, significant(4));
  if (ms < 120_000) return text('advance.s', { value: number(ms / 1000) });
  if (ms < 7_200_000) return text('advance.min', { value: number(ms / 60_000) });
  return text('advance.h', { value: number(ms / 3_600_000) });
}

/** Describes a step that is not a command: a fault, a wait, an answer or a key press. */
export function stepSentence(lang: Lang, line: ScriptLine, host: string, isSecret: boolean): string {
  const text = sessionTexts(lang);
  switch (line.kind) {
    case 'fault':
      return faultSentence(lang, line.fault);
    case 'advance':
      return spanText(lang, line.ms);
    case 'key':
      return text('key', { host, key: line.key });
    case 'answer':
      return isSecret ? text('secret', { host }) : text('answer', { host, text: line.text });
    default:
      return '';
  }
}
