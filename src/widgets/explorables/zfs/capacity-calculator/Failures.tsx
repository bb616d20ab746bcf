/** A table of the probability that the pool survives one, two, three or more simultaneous disk failures. */

import { exact, formatNumber } from '#availability/notation/format-number.ts';
import type { CapacityResult } from '#course/models/capacity-calculator/model.ts';
import type { SurvivalChance } from '#simulator/zfs/vdev/survival.ts';
import { type Lang, LevelMeter, Table, useLang } from '../../../authoring.ts';
import { shareText } from './labels.ts';
import { capacityTexts } from './texts.ts';

const rowLimit = 8;
/** The largest number of failure combinations that is shown. Larger numbers are too long to read. */
const countLimit = 1_000_000n;

interface Props {
  readonly view: CapacityResult;
  readonly hasDraid: boolean;
  /** Whether the pool has log, cache or spare disks. */
  readonly hasOtherDisks: boolean;
}

export function Failures({ view, hasDraid, hasOtherDisks }: Props) {
  const lang = useLang();
  const text = capacityTexts(lang);
  const { chances, survival } = view;
  const shown = chances.slice(0, rowLimit);
  const last = shown.at(-1);
  return (
    <>
      <Table
        class="vb-failures"
        caption={text('failuresCaption')}
        headings={[text('failuresCount'), text('failuresWays'), text('failuresChance')]}
      >
        {shown.map((chance) => (
          <tr key={chance.failures}>
            <th scope="row">{chance.failures}</th>
            <td>{survivedCombinationsText(lang, chance)}</td>
            <td>
              <LevelMeter share={chance.probability} /> {shareText(lang, chance.probability)}
            </td>
          </tr>
        ))}
      </Table>
      {last && chances.length > rowLimit ? (
        <p>
          {text('failuresRest', {
            best: survival.best,
            first: last.failures + 1,
            chance: shareText(lang, last.probability),
          })}
        </p>
      ) : null}
      <p class="widget-note">
        {text('failuresNote')} {hasDraid ? text('failuresDraid') : null}{' '}
        {hasOtherDisks ? text('failuresOthers') : null}
      </p>
    </>
  );
}

function survivedCombinationsText(lang: Lang, { survived, ways }: SurvivalChance): string {
  if (ways > countLimit) return '–';
  const number = (count: bigint) => formatNumber(Number(count), lang, exact);
  return capacityTexts(lang)('waysOf', { survived: number(survived), ways: number(ways) });
}
