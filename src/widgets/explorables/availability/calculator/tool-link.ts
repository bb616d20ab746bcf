/** The links of the calculator's own page: without a baseline, and as short as `#99.95` for an availability alone. */
import { percentOf, readPercent, roundAvailability } from '#availability/notation/percent.ts';
import { type CalculatorSettings, goalRange } from '#course/models/calculator/model.ts';
import {
  encodeFields,
  type Fields,
  fragmentTo,
  type Lang,
  pagePath,
  type SettingsCodec,
} from '../../../authoring.ts';
import { type CalculatorState, shareable } from './comparison.ts';
import { unusedSetting } from './fields.ts';
import { calculatorCodec } from './settings.ts';

/** A number, and then a percent sign or punctuation that was copied with the link, encoded or not. */
const PERCENTAGE = /^(\d+(?:[.,]\d+)*)(?:%[\da-f]{2}|[%.,;:!)])*$/i;

export function toolCodec(id: string, initial: CalculatorSettings): SettingsCodec<CalculatorState> {
  const codec = calculatorCodec(id, initial);
  const defaults = codec.encode(initial);
  const encode = (state: CalculatorState): Fields => {
    const isNeeded = ([name, text]: [string, string]) =>
      name !== unusedSetting(state) && !(['reading', 'year'].includes(name) && text === defaults[name]);
    return Object.fromEntries(Object.entries(codec.encode(shareable(state))).filter(isNeeded));
  };
  const read = (anchor: string): Fields | undefined => {
    const [, number] = PERCENTAGE.exec(anchor.replace(/%2C/gi, ',')) ?? [];
    if (!number) return undefined;
    const goal = readPercent(number, 'en', goalRange);
    // An impossible goal makes the link a damaged one.
    return encode({ ...initial, sought: 'mttr', goal: goal.ok ? goal.value : Number.NaN });
  };
  const write = (fields: Fields): string | undefined => {
    const anchor = String(percentOf(Number(fields.goal)));
    return encodeFields(read(anchor) ?? {}) === encodeFields(fields) ? anchor : undefined;
  };
  const decode = (fields: Fields): CalculatorState | null => {
    const state = codec.decode(fields);
    return state && state.sought !== 'availability' ? { ...state, entered: 'availability' } : state;
  };
  return { ...codec, encode, decode, shortForm: { widget: id, read, write } };
}

/** Opens the block builder with this availability behind an internet line and a firewall. */
export function chainUrl(lang: Lang, unavailability: number): string {
  const blocks = `s(bInternet*0.995~bFirewall*0.999~bServer*${roundAvailability(unavailability)})`;
  return pagePath(lang, 'availability/series-parallel') + fragmentTo('block-builder', { blocks });
}
