/**
 * Formats the names of course modules and of blocks (groups of modules), by which the written exam groups its
 * questions.
 */
import { BLOCKS, type Block, CORE_PERCENT } from '../../../course/exam/blueprint.ts';
import { PASS_PERCENT } from '../../../course/record/progress.ts';
import type { Lang } from '../../../i18n/language.ts';
import { examTexts } from './texts.ts';

export type ModuleTitles = readonly { readonly id: string; readonly title: string }[];

/** Returns a module's number and title, such as "6 ZFS: limitations". */
export function moduleName(modules: ModuleTitles, id: string): string {
  return `${id.slice(1)} ${modules.find((module) => module.id === id)?.title ?? ''}`;
}

function numbersOf({ modules }: Block): string {
  return [...new Set([modules[0], modules.at(-1)])].map((id) => id?.slice(1)).join('–');
}

/** Returns the label of a question block, such as "Module 6" or "Modules 7–8". */
export function blockName(lang: Lang, block: Block): string {
  return examTexts(lang).plural('modules', block.modules.length, { numbers: numbersOf(block) });
}

/** Returns the sentence that states the pass marks of the written part. */
export function writtenRule(lang: Lang): string {
  const numbers = new Intl.ListFormat(lang).format(BLOCKS.filter(({ isCore }) => isCore).map(numbersOf));
  return examTexts(lang)('writtenRule', { pass: PASS_PERCENT, core: CORE_PERCENT, numbers });
}
