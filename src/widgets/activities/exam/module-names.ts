/**
 * Formats the names of course modules and of blocks (groups of modules), by which the written exam groups its
 * questions.
 */
import { BLOCKS, type Block, CORE_PERCENT } from '../../../course/exam/blueprint.ts';
import { PASS_PERCENT } from '../../../course/record/progress.ts';
import type { Lang } from '../../../i18n/language.ts';
import { examTexts } from './texts.ts';

export type ModuleTitles = readonly { readonly id: string; readonly title: string }[];

/** Returns a module's title, as the sidebar shows it. */
export function moduleTitle(modules: ModuleTitles, id: string): string {
  return modules.find((module) => module.id === id)?.title ?? '';
}

/** Returns a module's number and title, such as "6 ZFS: limitations". */
export function moduleName(modules: ModuleTitles, id: string): string {
  return `${id.slice(1)} ${moduleTitle(modules, id)}`;
}

/** Returns the topic of a question block, such as "Dual node and live demo". */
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
  return text('writtenRule', { pass: PASS_PERCENT, core: CORE_PERCENT, topics });
}
