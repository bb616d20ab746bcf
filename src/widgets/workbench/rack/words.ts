/** The picture's twin: everything that it draws, in words. */

import {
  type DrawnPool,
  type HostUnit,
  isHostUnit,
  type Part,
  type Rack,
  type Unit,
} from '../../../course/models/faults/parts.ts';
import type { Texts } from '../../ui/frame/texts.ts';
import { partName } from '../picture/model/fact-texts.ts';
import { copyState, type FaultsText, harmName, harmState } from './texts.ts';

type Span = (ms: number) => string;

/** `sda steckt`, `LAN Senden geht verloren` */
function item(text: Texts<FaultsText>, { label, harms }: Part): string {
  const done = harms.filter(({ isDone }) => isDone);
  const [first] = harms;
  const whole = first ? harmState(text, first) : '';
  const states = done.map((harm) => `${harmName(text, harm)} ${harmState(text, harm)}`);
  return text('word.item', { name: label, state: states.length > 0 ? states.join(', ') : whole }).trim();
}

function list(text: Texts<FaultsText>, key: ListKey, parts: readonly string[]): readonly string[] {
  return parts.length === 0 ? [] : [text(key, { list: parts.join(', ') })];
}

type ListKey = 'word.ports' | 'word.disks' | 'word.guests' | 'word.copies' | 'word.services';

function poolWords(text: Texts<FaultsText>, { label, state = '–', disks }: DrawnPool): string {
  const members = disks.map((disk) => item(text, disk)).join(', ');
  return text('word.pools', { name: label, state, list: members });
}

function hostWords(text: Texts<FaultsText>, unit: HostUnit, span: Span): readonly string[] {
  const { part, guests, copies, pools, disks, ports } = unit;
  const [power, ...services] = part.harms;
  const all = (parts: readonly Part[]) => parts.map((one) => item(text, one));
  return [
    ...(power ? [`${harmName(text, power)}: ${harmState(text, power)}.`] : []),
    ...list(
      text,
      'word.services',
      services.map((harm) => `${harmName(text, harm)} ${harmState(text, harm)}`),
    ),
    ...list(text, 'word.ports', all(ports)),
    ...list(
      text,
      'word.guests',
      guests.map(({ label, state }) => `${label} ${text(`guest.${state}`)}`),
    ),
    ...list(
      text,
      'word.copies',
      copies.map((copy) =>
        text('word.copy', { guest: copy.guest, from: copy.from, age: copyState(text, copy, span) }),
      ),
    ),
    ...pools.map((pool) => poolWords(text, pool)),
    ...list(text, 'word.disks', all(disks)),
  ];
}

function sharedWords(text: Texts<FaultsText>, unit: Unit, rack: Rack): readonly string[] {
  const states = unit.part.harms.map((harm) => `${harmName(text, harm)}: ${harmState(text, harm)}.`);
  const fed = rack.filter(({ feed }) => unit.kind === 'feed' && feed === unit.part.name);
  const names = fed.map(({ part }) => partName(text, part)).join(', ');
  return fed.length > 0 ? [...states, text('word.fed', { list: names })] : states;
}

/** A paragraph for each unit, from top to bottom. */
export function rackWords(
  text: Texts<FaultsText>,
  rack: Rack,
  span: Span,
): readonly { readonly name: string; readonly words: string }[] {
  return rack.map((unit) => ({
    name: partName(text, unit.part),
    words: (isHostUnit(unit) ? hostWords(text, unit, span) : sharedWords(text, unit, rack)).join(' '),
  }));
}
