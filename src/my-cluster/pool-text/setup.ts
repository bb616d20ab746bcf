/**
 * Builds the input of "Expand a ZFS pool" from pasted output (`ShownPool`), with the size and usage that ZFS printed. A
 * setup's `rack` lists its disk sizes, and its `facts` mark each value as `given`, `derived` or `assumed`.
 */
import { ASHIFT } from '#course/models/expand-pool/levels.ts';
import { EXAMPLE, type OwnPool, vdevsOf } from '#course/models/expand-pool/own-pool.ts';
import { LAYOUT_ONLY, type PoolFacts, type VdevHistory } from '#course/models/pool-setup/pool-facts.ts';
import { isData, isEssential, purposeProperty } from '#course/models/pool-setup/purpose.ts';
import { MAX_USED } from '#course/models/pool-setup/rows.ts';
import { listedBytes, rawBytes, vdevBytes } from '#simulator/zfs/planner/space.ts';
import { ROUNDING, sizesOf } from './disk-sizes.ts';
import type { ShownPool } from './shown-pool.ts';

type PastedSetup = OwnPool & { readonly facts: PoolFacts };

const sum = (values: readonly number[]): number => values.reduce((all, value) => all + value, 0);

const withFacts = (setup: PastedSetup, facts: Partial<PoolFacts>): PastedSetup => ({
  ...setup,
  facts: { ...setup.facts, ...facts },
});

function ashiftsOf({ vdevs, ashiftProperty }: ShownPool) {
  const essential = vdevs.filter(isEssential);
  const shown = vdevs.map(({ ashift }) => ashift ?? ashiftProperty ?? ASHIFT);
  const [ashift = ASHIFT] = shown;
  const isUniform = vdevs.every((vdev, at) => !isEssential(vdev) || shown[at] === ashift);
  // The property says nothing about a vdev once another one is known to differ from it.
  const otherwise = ashiftProperty && isUniform ? 'derived' : 'assumed';
  const source = essential.every((vdev) => vdev.ashift) ? 'given' : otherwise;
  return { ashift, ashifts: isUniform ? undefined : shown, source } as const;
}

/** Finds each RAIDZ's original width from the size in `zfs list`, because `zpool status` names only the last expansion. */
function withFirstWidths(setup: PastedSetup, shown: ShownPool, totalBytes: number): PastedSetup {
  const errorOf = (one: PastedSetup): number => Math.abs(listedBytes(vdevsOf(one)) / totalBytes - 1);
  const mayBeExpanded = !shown.hasStatus || shown.vdevs.some(({ isExpanded }) => isExpanded);
  const order = [...shown.vdevs.entries()].sort(
    ([, a], [, b]) => Number(b.isExpanded) - Number(a.isExpanded),
  );
  let best = setup;
  for (const [at, { layout }] of order) {
    const { histories } = best.facts;
    const history = histories[at];
    if (layout.type !== 'raidz' || !history || !mayBeExpanded) continue;
    for (let firstWidth = history.firstWidth - 1; firstWidth > layout.parity; firstWidth--) {
      const next = withFacts(best, { histories: histories.with(at, { ...history, firstWidth }) });
      if (errorOf(next) < errorOf(best) - ROUNDING / 4 && errorOf(best) > ROUNDING / 4) best = next;
    }
  }
  const isExplained = errorOf(best) < ROUNDING;
  const hasExpansion = isExplained && (best !== setup || setup.facts.widths === 'assumed');
  return hasExpansion ? withFacts(best, { widths: 'derived' }) : setup;
}

/** Takes the size and the usage from `zfs list`, or else derives them from `zpool list`. */
function withFigures(setup: PastedSetup, shown: ShownPool): PastedSetup {
  const { dataset, pool, allocatedPercent } = shown;
  if (dataset) {
    const { usedBytes, availableBytes } = dataset;
    const total = usedBytes + availableBytes;
    const used = Math.min(MAX_USED, Math.round((100 * usedBytes) / total));
    return {
      ...withFacts(withFirstWidths(setup, shown, total), { usage: 'given', usedBytes, listedBytes: total }),
      used,
    };
  }
  if (!pool?.sizeBytes) return setup;
  const vdevs = vdevsOf(setup);
  const scale = pool.sizeBytes / sum(vdevs.filter(isEssential).map(rawBytes));
  // Within the rounding of SIZE, the model is the more exact of the two.
  const isExact = Math.abs(scale - 1) < ROUNDING / 2;
  const sized = withFacts(setup, {
    listedBytes: isExact ? undefined : Math.round(scale * listedBytes(vdevs)),
  });
  if (pool.allocatedBytes === undefined) return sized;
  const share = pool.allocatedBytes / pool.sizeBytes;
  const usedBytes = Math.round(share * scale * sum(vdevs.filter(isData).map(vdevBytes)));
  const used = Math.min(MAX_USED, allocatedPercent ?? Math.floor(100 * share));
  return { ...withFacts(sized, { usage: 'derived', usedBytes }), used };
}

/** Whether the disks that the reader chose cannot give the pool the size in its text. */
const contradictsText = (setup: PastedSetup): boolean =>
  Math.abs((setup.facts.listedBytes ?? Number.NaN) / listedBytes(vdevsOf(setup)) - 1) > 5 * ROUNDING;

/** `chosen` has the reader's disk size for each vdev whose size the text lacks. Until then, such a disk has size 0. */
export function setupOfShown(shown: ShownPool, chosen: readonly (number | undefined)[] = []): PastedSetup {
  const sizes = sizesOf(shown, chosen);
  const { source, ...ashifts } = ashiftsOf(shown);
  const { enabled, disabled, hasBlockSizeNote, hasRemoved } = shown;
  let slot = 0;
  const vdevs = shown.vdevs.map((vdev) => ({
    ...purposeProperty(vdev),
    layout: vdev.layout,
    disks: vdev.disks.map(() => slot++),
  }));
  const histories = vdevs.map(
    ({ disks }, at): VdevHistory => ({
      slot: disks[0] ?? 0,
      claimedBytes: sizes.vdevs[at]?.claimedBytes ?? 0,
      firstWidth: disks.length - Number(shown.vdevs[at]?.isExpanded),
    }),
  );
  const facts: PoolFacts = {
    ...LAYOUT_ONLY,
    sizes: sizes.isDivided ? 'assumed' : 'given',
    widths: shown.vdevs.some(({ isExpanded }) => isExpanded) ? 'assumed' : 'given',
    ashift: source,
    health: shown.hasStatus ? 'given' : 'assumed',
    histories,
    enabled,
    disabled,
    hasBlockSizeNote,
    hasRemoved,
  };
  const plain = {
    rack: sizes.vdevs.flatMap(({ disks }) => disks),
    vdevs,
    ...ashifts,
    used: EXAMPLE.used,
    facts,
  };
  // A size of 0 is unknown, so the pool's figures cannot be calculated yet.
  if (plain.rack.includes(0)) return plain;
  const setup = withFigures(plain, shown);
  return withFacts(setup, {
    histories: setup.facts.histories.filter(
      ({ claimedBytes, firstWidth }, at) => claimedBytes > 0 || firstWidth !== vdevs[at]?.disks.length,
    ),
    ...(shown.vdevs.some((vdev, at) => isData(vdev) && chosen[at]) &&
      contradictsText(setup) && { sizes: 'assumed' }),
  });
}
