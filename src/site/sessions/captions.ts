/** The translated captions of a lesson's transcript: everything except commands and output. */

import type { ScriptLine } from '#course/script/play.ts';
import { durationText, spanText } from '#i18n/duration.ts';
import type { Lang } from '#i18n/language.ts';
import { faultSentence } from '#widgets/workbench/fault-sentence.ts';
import { scenarioText, sessionTexts } from '#widgets/workbench/session-texts.ts';
import type { DemoStage } from './demo-stages.ts';

/** Describes a transcript's starting point: the scenario, then the demo stage. */
export function startText(lang: Lang, start: string, stage?: DemoStage): string {
  const begin = scenarioText(lang, start);
  return stage === undefined ? begin : `${begin}; ${sessionTexts(lang)(`stage.${stage}`)}`;
}

/** Describes a step that is not a command: a fault, a wait, an answer or a key press. */
export function stepSentence(lang: Lang, line: ScriptLine, host: string, isSecret: boolean): string {
  const text = sessionTexts(lang);
  switch (line.kind) {
    case 'fault':
      return faultSentence(lang, line.fault);
    case 'advance':
      return text('advance', {
        time: line.ms < 120_000 ? spanText(line.ms, lang) : durationText(line.ms / 1000),
      });
    case 'key':
      return text('key', { host, key: line.key });
    case 'answer':
      return isSecret ? text('secret', { host }) : text('answer', { host, text: line.text });
    default:
      return '';
  }
}
