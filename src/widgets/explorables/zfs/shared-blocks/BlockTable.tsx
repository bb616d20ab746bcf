/**
 * A table of the blocks that each dataset, snapshot and clone references. A block that several rows share is one tile
 * that spans them.
 */
import { Trash2 } from 'lucide-preact';
import {
  type Births,
  type BlockAction,
  type BlockPool,
  countBlocks,
  POSITIONS,
  spaceOf,
} from '#course/models/storage/shared-blocks.ts';
import type { SharedBlockTexts } from './texts.ts';

interface Props {
  readonly text: SharedBlockTexts;
  readonly pool: BlockPool;
  readonly run: (action: BlockAction) => void;
}

/**
 * A dataset, snapshot or clone. `births` holds the transaction group in which each of its blocks was written, or 0
 * for no block.
 */
interface Row {
  readonly name: string;
  readonly births: Births;
  readonly used: number;
  readonly write?: 'write' | 'write-clone';
  readonly destroy?: BlockAction;
}

/** Returns the rows in the order clone, snapshots, dataset, so that rows that share a block are always adjacent. */
function rowsOf(text: SharedBlockTexts, pool: BlockPool): readonly Row[] {
  const space = spaceOf(pool);
  const { clone, snapshots, dataset } = pool;
  const cloneRow = (births: Births): Row => ({
    name: text('cloneRow'),
    births,
    used: space.byClone,
    write: 'write-clone',
    destroy: ['destroy-clone'],
  });
  return [
    ...(clone ? [cloneRow(clone)] : []),
    ...snapshots.map(
      ({ number, births }, at): Row => ({
        name: `@${number}`,
        births,
        used: space.unique[at] ?? 0,
        destroy: ['destroy', at],
      }),
    ),
    { name: 'Dataset', births: dataset, used: space.byDataset + space.bySnapshots, write: 'write' },
  ];
}

function Cell({
  text,
  pool,
  run,
  rows,
  index,
  at,
}: Props & { rows: readonly Row[]; index: number; at: number }) {
  const row = rows[index];
  const txg = row?.births[at] ?? 0;
  const sharedWith = (other: number) => txg > 0 && rows[other]?.births[at] === txg;
  const owner = () => {
    if (txg === 0) return 'free';
    if (pool.dataset[at] === txg) return 'dataset';
    return pool.snapshots.some(({ births }) => births[at] === txg) ? 'snapshot' : 'clone';
  };
  const name = txg === 0 ? '–' : `${POSITIONS[at]}${txg}`;
  const write = row?.write;
  return (
    <td
      data-owner={owner()}
      data-joins-above={sharedWith(index - 1)}
      data-joins-below={sharedWith(index + 1)}
    >
      {write ? (
        <button
          type="button"
          aria-label={text('overwrite', { name, row: row.name })}
          onClick={() => run([write, at])}
        >
          {name}
        </button>
      ) : (
        <span>{name}</span>
      )}
    </td>
  );
}

function Replica({ text, pool: { replica, event } }: Props) {
  if (!replica) return null;
  return (
    <tr class="share-replica">
      <th scope="row">{text('replica', { number: replica.number })}</th>
      {replica.births.map((txg, at) => (
        <td key={at} data-sent={event.kind === 'sent' && event.blocks[at] !== 0}>
          <span>{txg === 0 ? '–' : `${POSITIONS[at]}${txg}`}</span>
        </td>
      ))}
      <td colSpan={2} class="share-number">
        PMX2
      </td>
    </tr>
  );
}

export function BlockTable(props: Props) {
  const { text, pool, run } = props;
  const rows = rowsOf(text, pool);
  return (
    <table class="share-table">
      <thead>
        <tr>
          <td />
          <th scope="colgroup" colSpan={POSITIONS.length}>
            {text('blocks')}
          </th>
          <th scope="col">USED</th>
          <th scope="col">REFER</th>
        </tr>
      </thead>
      <tbody>
        {rows.map(({ name, births, used, write, destroy }, index) => (
          <tr key={name}>
            <th scope="row">
              {!write && <span class="share-kind">{text('snapshotRow')} </span>}
              {name}
              {destroy && (
                <button type="button" aria-label={text('destroy', { name })} onClick={() => run(destroy)}>
                  <Trash2 aria-hidden="true" />
                </button>
              )}
            </th>
            {POSITIONS.map((position, at) => (
              <Cell key={position} {...props} rows={rows} index={index} at={at} />
            ))}
            <td class="share-number">{used}G</td>
            <td class="share-number">{countBlocks(births)}G</td>
          </tr>
        ))}
        <Replica {...props} />
      </tbody>
    </table>
  );
}
