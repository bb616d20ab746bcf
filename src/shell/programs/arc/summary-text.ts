/** The paragraphs of `arc_summary` about the read cache (OpenZFS 2.3). */
import type { ArcStatistics } from './statistics.ts';
import {
  bytesText,
  countText,
  formatRows,
  formatRowsWithPercent,
  INDENT,
  line,
  type Rows,
  shareText,
} from './summary-layout.ts';

export function statusText(statistic: ArcStatistics): string {
  const [size, most, all] = [statistic('size'), statistic('c_max'), statistic('memory_all_bytes')];
  const limits: Rows = [
    ['Min target size', 'c_min'],
    ['Max target size', 'c_max'],
  ];
  return [
    'ARC status:\n',
    formatRows([['Total memory size', 'memory_all_bytes']], statistic, bytesText),
    formatRowsWithPercent(limits, statistic, all, bytesText),
    // The real program shows the share of the current size here, too.
    line(`${INDENT}Target size (adaptive):`, bytesText(statistic('c')), shareText(size, most)),
    line(`${INDENT}Current size:`, bytesText(size), shareText(size, most)),
    formatRows([['Free memory size', 'memory_free_bytes']], statistic, bytesText),
    formatRows([['Available memory size', 'memory_available_bytes']], statistic, bytesText),
  ].join('');
}

const STRUCTURE: Rows = [
  ['Compressed size', 'compressed_size'],
  ['Overhead size', 'overhead_size'],
  ['Bonus size', 'bonus_size'],
  ['Dnode size', 'dnode_size'],
  ['Dbuf size', 'dbuf_size'],
  ['Header size', 'hdr_size'],
  ['L2 header size', 'l2_hdr_size'],
  ['ABD chunk waste size', 'abd_chunk_waste_size'],
];

const TYPES: Rows = [
  ['Data size', 'data_size'],
  ['Metadata size', 'metadata_size'],
];

/** The lines for data or metadata in the MFU or MRU list, including the target share. */
function listText(
  statistic: ArcStatistics,
  list: 'MFU' | 'MRU',
  kind: 'data' | 'metadata',
  whole: number,
): string {
  const [name, all] = [list.toLowerCase(), 2 ** 32];
  const recent = statistic(kind === 'data' ? 'pd' : 'pm') / all;
  const metadata = statistic('meta') / all;
  const target = (list === 'MRU' ? recent : 1 - recent) * (kind === 'data' ? 1 - metadata : metadata);
  const rows: Rows = [
    [`${list} ${kind} size`, `${name}_${kind}`],
    [`${list} evictable ${kind} size`, `${name}_evictable_${kind}`],
  ];
  return [
    line(`${INDENT}${list} ${kind} target:`, bytesText(Math.floor(target * whole)), shareText(target, 1)),
    formatRowsWithPercent(rows, statistic, whole, bytesText),
    formatRows([[`${list} ghost ${kind} size`, `${name}_ghost_${kind}`]], statistic, bytesText),
  ].join('');
}

export function breakdownText(statistic: ArcStatistics): string {
  const whole = statistic('anon_size') + statistic('mru_size') + statistic('mfu_size');
  const anonymous: Rows = [
    ['Anonymous data size', 'anon_data'],
    ['Anonymous metadata size', 'anon_metadata'],
  ];
  const uncached: Rows = [
    ['Uncached data size', 'uncached_data'],
    ['Uncached metadata size', 'uncached_metadata'],
  ];
  return [
    line('ARC structural breakdown (current size):', bytesText(statistic('size'))),
    `${formatRowsWithPercent(STRUCTURE, statistic, statistic('size'), bytesText)}\n`,
    line('ARC types breakdown (compressed + overhead):', bytesText(whole)),
    `${formatRowsWithPercent(TYPES, statistic, whole, bytesText)}\n`,
    line('ARC states breakdown (compressed + overhead):', bytesText(whole)),
    formatRowsWithPercent(anonymous, statistic, whole, bytesText),
    ...(['MFU', 'MRU'] as const).flatMap((list) =>
      (['data', 'metadata'] as const).map((kind) => listText(statistic, list, kind, whole)),
    ),
    formatRowsWithPercent(uncached, statistic, whole, bytesText),
  ].join('');
}

export function hashText(statistic: ArcStatistics): string {
  return `ARC hash breakdown:\n${formatRows(HASH, statistic, countText)}`;
}

const HASH: Rows = [
  ['Elements', 'hash_elements'],
  ['Collisions', 'hash_collisions'],
  ['Chain max', 'hash_chain_max'],
  ['Chains', 'hash_chains'],
];

const MISC_COUNTERS: Rows = [
  ['Memory throttles', 'memory_throttle_count'],
  ['Memory direct reclaims', 'memory_direct_count'],
  ['Memory indirect reclaims', 'memory_indirect_count'],
  ['Deleted', 'deleted'],
  ['Mutex misses', 'mutex_miss'],
  ['Eviction skips', 'evict_skip'],
  ['Eviction skips due to L2 writes', 'evict_l2_skip'],
];

export function miscellanyText(statistic: ArcStatistics): string {
  const evicted: Rows = [
    ['L2 cached evictions', 'evict_l2_cached'],
    ['L2 eligible evictions', 'evict_l2_eligible'],
  ];
  const eligible: Rows = [
    ['L2 eligible MFU evictions', 'evict_l2_eligible_mfu'],
    ['L2 eligible MRU evictions', 'evict_l2_eligible_mru'],
  ];
  return [
    `ARC misc:\n${formatRows(MISC_COUNTERS, statistic, countText)}`,
    formatRows(evicted, statistic, bytesText),
    formatRowsWithPercent(eligible, statistic, statistic('evict_l2_eligible'), bytesText),
    formatRows([['L2 ineligible evictions', 'evict_l2_ineligible']], statistic, bytesText),
  ].join('');
}

const STATES: Rows = [
  ['Most frequently used (MFU)', 'mfu_hits'],
  ['Most recently used (MRU)', 'mru_hits'],
  ['Most frequently used (MFU) ghost', 'mfu_ghost_hits'],
  ['Most recently used (MRU) ghost', 'mru_ghost_hits'],
  ['Uncached', 'uncached_hits'],
];

/** Hits and misses of all accesses, or of one kind. */
export function hitsText(statistic: ArcStatistics, kind?: 'demand data' | 'demand metadata'): string {
  const prefix = kind === undefined ? '' : `${kind.replace(' ', '_')}_`;
  const word = kind === undefined ? 'Total' : `D${kind.slice(1)}`;
  const rows: Rows = [
    [`${word} hits`, `${prefix}hits`],
    [`${word} I/O hits`, `${prefix}iohits`],
    [`${word} misses`, `${prefix}misses`],
  ];
  const total = rows.reduce((sum, [, name]) => sum + statistic(name), 0);
  const heading = `ARC ${kind ?? 'total'} accesses:`;
  const share = kind === undefined ? undefined : shareText(total, statistic('hits') + statistic('misses'));
  return line(heading, countText(total), share) + formatRowsWithPercent(rows, statistic, total, countText);
}

export function statesText(statistic: ArcStatistics): string {
  return `ARC states hits of all accesses:\n${formatRowsWithPercent(STATES, statistic, statistic('hits') + statistic('misses'), countText)}`;
}
