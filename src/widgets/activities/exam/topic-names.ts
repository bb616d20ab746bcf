/** Names the topics (blocks) by which the written exam groups its questions, and its pass rule. */
import { BLOCKS, type Block, SHORT_COURSE_PERCENT } from '#course/exam/blueprint.ts';
import { PASS_PERCENT } from '#course/progress/progress.ts';
import type { Lang } from '#i18n/language.ts';
import { examTexts } from './texts.ts';

/** Returns the topic of a question block, such as "Availability and architectures". */
export function blockName(lang: Lang, block: Block): string {
  return examTexts(lang)(`block.${block.id}`);
}

/** Returns the sentence that states the pass marks of the written part. */
export function writtenRule(lang: Lang): string {
  const text = examTexts(lang);
  const names = BLOCKS.filter(({ isCore }) => isCore).map((block) =>
    text('quoted', { name: blockName(lang, block) }),
  );
  const topics = new Intl.ListFormat(lang).format(names);
  return text('writtenRule', { pass: PASS_PERCENT, core: SHORT_COURSE_PERCENT, topics });
}
