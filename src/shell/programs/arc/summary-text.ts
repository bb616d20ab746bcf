/** The paragraphs of `arc_summary` about the read cache (OpenZFS 2.3). */
import type { ArcStatistics } from './statistics.ts';
import { bytesText, countText, INDENT, line, plain, type Rows, shares, shareText } from './summary-layout.ts';

export function statusText(of: ArcStatistics): string {
  const [size, most, all] = [of('size'), of('c_max'), of('memory_all_bytes')];
  const limits: Rows = [
    ['Min target size', 'c_min'],
    ['Max target size', 'c_max'],
  ];
  return [
    'ARC status:\n',
    plain([['Total memory size', 'memory_all_bytes']], of, bytesText),
    shares(limits, of, all, bytesText),
    // The real program shows the share of the current size here, too.
    line(`${INDENT}Target size (adaptive):`, bytesText(of('c')), shareText(size, most)),
    line(`${INDENT}Current size:`, bytesText(size), shareText(size, most)),
    plain([['Free memory size', 'memory_free_bytes']], of, bytesText),
    plain([['Available memory size', 'memory_available_bytes']], of, bytesText),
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
function listText(of: ArcStatistics, list: 'MFU' | 'MRU', kind: 'data' | 'metadata', whole: number): string {
  const [name, all] = [list.toLowerCase(), 2 ** 32];
  const recent = of(kind === 'data' ? 'pd' : 'pm') / all;
  const metadata = of('meta') / all;
  const target = (list === 'MRU' ? recent : 1 - recent) * (kind === 'data' ? 1 - metadata : metadata);
  const rows: Rows = [
    [`${list} ${kind} size`, `${name}_${kind}`],
    [`${list} evictable ${kind} size`, `${name}_evictable_${kind}`],
  ];
  return [
    line(`${INDENT}${list} ${kind} target:`, bytesText(Math.floor(target * whole)), shareText(target, 1)),
    shares(rows, of, whole, bytesText),
    plain([[`${list} ghost ${kind} size`, `${name}_ghost_${kind}`]], of, bytesText),
  ].join('');
}

export function breakdownText(of: ArcStatistics): string {
  const whole = of('anon_size') + of('mru_size') + of('mfu_size');
  const anonymous: Rows = [
    ['Anonymous data size', 'anon_data'],
    ['Anonymous metadata size', 'anon_metadata'],
  ];
  const uncached: Rows = [
    ['Uncached data size', 'uncached_data'],
    ['Uncached metadata size', 'uncached_metadata'],
  ];
  return [
    line('ARC structural breakdown (current size):', bytesText(of('size'))),
    `${shares(STRUCTURE, of, of('size'), bytesText)}\n`,
    line('ARC types breakdown (compressed + overhead):', bytesText(whole)),
    `${shares(TYPES, of, whole, bytesText)}\n`,
    line('ARC states breakdown (compressed + overhead):', bytesText(whole)),
    shares(anonymous, of, whole, bytesText),
    ...(['MFU', 'MRU'] as const).flatMap((list) =>
      (['data', 'metadata'] as const).map((kind) => listText(of, list, kind, whole)),
    ),
    shares(uncached, of, whole, bytesText),
  ].join('');
}

export function hashText(of: ArcStatistics): string {
  return `ARC hash breakdown:\n${plain(HASH, of, countText)}`;
}

const HASH: Rows = [
  ['Elements', 'hash_elements'],
  ['Collisions', 'hash_collisions'],
  ['Chain max', 'hash_chain_max'],
  ['Chains', 'hash_chains'],
];

const TROUBLES: Rows = [
  ['Memory throttles', 'memory_throttle_count'],
  ['Memory direct reclaims', 'memory_direct_count'],
  ['Memory indirect reclaims', 'memory_indirect_count'],
  ['Deleted', 'deleted'],
  ['Mutex misses', 'mutex_miss'],
  ['Eviction skips', 'evict_skip'],
  ['Eviction skips due to L2 writes', 'evict_l2_skip'],
];

export function miscellanyText(of: ArcStatistics): string {
  const evicted: Rows = [
    ['L2 cached evictions', 'evict_l2_cached'],
    ['L2 eligible evictions', 'evict_l2_eligible'],
  ];
  const eligible: Rows = [
    ['L2 eligible MFU evictions', 'evict_l2_eligible_mfu'],
    ['L2 eligible MRU evictions', 'evict_l2_eligible_mru'],
  ];
  return [
    `ARC misc:\n${plain(TROUBLES, of, countText)}`,
    plain(evicted, of, bytesText),
    shares(eligible, of, of('evict_l2_eligible'), bytesText),
    plain([['L2 ineligible evictions', 'evict_l2_ineligible']], of, bytesText),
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
export function hitsText(of: ArcStatistics, kind?: 'demand data' | 'demand metadata'): string {
  const prefix = kind === undefined ? '' : `${kind.replace(' ', '_')}_`;
  const word = kind === undefined ? 'Total' : `D${kind.slice(1)}`;
  const rows: Rows = [
    [`${word} hits`, `${prefix}hits`],
    [`${word} I/O hits`, `${prefix}iohits`],
    [`${word} misses`, `${prefix}misses`],
  ];
  const total = rows.reduce((sum, [, name]) => sum + of(name), 0);
  const heading = `ARC ${kind ?? 'total'} accesses:`;
  const share = kind === undefined ? undefined : shareText(total, of('hits') + of('misses'));
  return line(heading, countText(total), share) + shares(rows, of, total, countText);
}

export function statesText(of: ArcStatistics): string {
  return `ARC states hits of all accesses:\n${shares(STATES, of, of('hits') + of('misses'), countText)}`;
}
