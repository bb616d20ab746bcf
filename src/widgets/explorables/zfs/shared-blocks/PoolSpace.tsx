/**
 * A widget that compares storing the same data on three fixed partitions and in three datasets that share a ZFS pool.
 */

import {
  DB_RESERVATION,
  FILE_SYSTEMS,
  type FileSystem,
  inPool,
  onPartitions,
  PARTITION_BLOCKS,
  type SpaceDemand,
  type Stored,
  TOTAL_BLOCKS,
  VAR_QUOTA,
} from '#course/models/storage/shared-space.ts';
import {
  Checkbox,
  indices,
  LOCALES,
  Slider,
  Status,
  useLang,
  useLinkedSettings,
  withErrorBoundary,
} from '../../../authoring.ts';
import { BlockFrame, Lane } from '../block-parts/parts.tsx';
import './pool-space.css';
import { POOL_PRESETS, poolCodec, poolOutcome } from './settings.ts';
import { type SharedBlockTexts, sharedBlockTexts } from './texts.ts';

interface SideProps {
  readonly text: SharedBlockTexts;
  readonly name: string;
  readonly demand: SpaceDemand;
  readonly stored: Stored;
  /** The owner of each block, grouped by partition. */
  readonly areas: readonly (readonly string[])[];
}

const repeat = (owner: string, count: number) => indices(Math.max(0, count)).map(() => owner);
const padded = (owners: readonly string[], size: number) => [
  ...owners,
  ...repeat('free', size - owners.length),
];

function Side({ text, name, demand, stored, areas }: SideProps) {
  return (
    <Lane name={name}>
      <div class="space-areas" aria-hidden="true">
        {areas.map((owners, area) => (
          <div key={area}>
            {owners.map((owner, at) => (
              <i key={at} data-owner={owner}>
                {owner === 'free' || owner === 'reserved' ? '' : owner}
              </i>
            ))}
          </div>
        ))}
      </div>
      {FILE_SYSTEMS.map((system) => {
        const missing = demand[system] - stored[system];
        return (
          <p key={system} class="space-line">
            <code>/{system}</code> {stored[system]}&nbsp;GiB
            <Status tone={missing > 0 ? 'failed' : 'healthy'}>
              {missing > 0 ? text('missing', { missing }) : text('fits')}
            </Status>
          </p>
        );
      })}
    </Lane>
  );
}

function PoolSpace() {
  const lang = useLang();
  const text = sharedBlockTexts(lang);
  const linked = useLinkedSettings(poolCodec);
  const demand = linked.settings;
  const [partitions, pool] = [onPartitions(demand), inPool(demand)];
  const poolOwners = [
    ...FILE_SYSTEMS.flatMap((name) => repeat(name, pool[name])),
    ...repeat('reserved', demand.hasReservation ? DB_RESERVATION - pool.db : 0),
  ];
  const describe = (side: 'partitions' | 'pool', stored: Stored) => {
    const outOfSpace = FILE_SYSTEMS.filter((name) => stored[name] < demand[name]).map((name) => `/${name}`);
    const free = FILE_SYSTEMS.reduce((left, name) => left - stored[name], TOTAL_BLOCKS);
    const names = new Intl.ListFormat(LOCALES[lang]).format(outOfSpace);
    return text(`say.${side}.${outOfSpace.length > 0 ? 'short' : 'fits'}`, { names, free });
  };
  const slider = (name: FileSystem) => (
    <Slider
      label={text('demand', { name })}
      {...linked.field(name)}
      valueText={`${demand[name]}\u00a0GiB`}
      range={{ min: 0, max: TOTAL_BLOCKS }}
    />
  );
  return (
    <BlockFrame
      linked={linked}
      title={text('pool.title')}
      question={text('pool.question')}
      presets={POOL_PRESETS}
      presetLabel={(name) => text(`preset.${name}`)}
      sentence={`${describe('partitions', partitions)} ${describe('pool', pool)}`}
      guess={{
        options: { partitions: text('guess.partitions'), pool: text('guess.pool'), both: text('guess.both') },
        outcome: poolOutcome(demand),
      }}
      more={
        <div class="blk-sliders blk-secondary">
          {slider('home')}
          {slider('db')}
          <Checkbox
            {...linked.field('hasReservation')}
            label={text('reservation', { size: DB_RESERVATION })}
          />
        </div>
      }
    >
      <div class="blk-sliders">
        {slider('var')}
        <Checkbox {...linked.field('hasQuota')} label={text('quota', { size: VAR_QUOTA })} />
      </div>
      <div class="drawing blk-lanes">
        <Side
          text={text}
          demand={demand}
          name={text('partitions', { size: PARTITION_BLOCKS })}
          stored={partitions}
          areas={FILE_SYSTEMS.map((name) => padded(repeat(name, partitions[name]), PARTITION_BLOCKS))}
        />
        <Side
          text={text}
          demand={demand}
          name={text('onePool', { size: TOTAL_BLOCKS })}
          stored={pool}
          areas={[padded(poolOwners, TOTAL_BLOCKS)]}
        />
      </div>
    </BlockFrame>
  );
}

export default withErrorBoundary(PoolSpace);
