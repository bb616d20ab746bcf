/** A dual node above a Ceph cluster. The reader sets the amount of data, and sees how far its copies fill the disks. */
import { hostsOf, POOL_SIZE } from '#course/models/architecture/ceph-model.ts';
import { CEPH_LAYOUT } from '../architecture/copies.ts';
import {
  Disk,
  type Figure,
  type Frame,
  type FrameInput,
  Label,
  momentWith,
  Server,
  SliderTrack,
  sliderValue,
  textsOfFigure,
  WIDTHS,
} from '../authoring.ts';
import { cephTexts } from './texts.ts';

/** The disks of one server, as in the lab on the cost of a terabyte. */
const DISKS = [1, 2, 3, 4, 5, 6];
/** The dual node keeps each block on both disks of a mirror, on both servers. */
const CLUSTERS = {
  zfs: { hosts: hostsOf(2), copies: 2 * 2, top: 0 },
  ceph: { hosts: hostsOf(CEPH_LAYOUT.nodes), copies: POOL_SIZE, top: 156 },
} as const;
type Storage = keyof typeof CLUSTERS;

const GAP = 6;
const DISK_HEIGHT = 34;
/** The part of a disk's height between its rims, which shows the fill level. */
const BODY = 18;
const PER_ROW = 3;

/** The share of each disk that is used by `data`, which is measured in disks. Above 1, the data does not fit. */
function fillOf(storage: Storage, data: number): number {
  const { hosts, copies } = CLUSTERS[storage];
  return (data * copies) / (hosts.length * DISKS.length);
}

const percentOf = (storage: Storage, data: number): number => Math.round(100 * fillOf(storage, data));

interface Props {
  readonly input: FrameInput;
  readonly storage: Storage;
  readonly data: number;
}

function Cluster({ input: { lang, layout }, storage, data }: Props) {
  const text = cephTexts(lang);
  const { hosts, copies, top } = CLUSTERS[storage];
  const width = (WIDTHS[layout] - 4 * GAP) / CEPH_LAYOUT.nodes;
  const diskWidth = (width - GAP) / PER_ROW - GAP;
  const fill = fillOf(storage, data);
  const level = BODY * Math.min(1, fill);
  const colour = fill > 1 ? 'var(--failed)' : 'var(--data-sector)';
  return (
    <>
      <Label x={GAP} y={top + 18} anchor="start" isBold>
        {text('capacity.cluster', { name: text(storage), copies })}
      </Label>
      {hosts.map((name, place) => (
        <Server
          key={name}
          x={GAP + place * (width + GAP)}
          y={top + 28}
          width={width}
          height={118}
          name={name}
        >
          {DISKS.map((number, at) => (
            <Disk
              key={number}
              x={GAP + (at % PER_ROW) * (diskWidth + GAP)}
              y={38 + Math.floor(at / PER_ROW) * (DISK_HEIGHT + GAP)}
              width={diskWidth}
              height={DISK_HEIGHT}
            >
              <rect x={2} y={DISK_HEIGHT - 4 - level} width={diskWidth - 4} height={level} fill={colour} />
            </Disk>
          ))}
        </Server>
      ))}
    </>
  );
}

function frame(input: FrameInput): Frame {
  const text = cephTexts(input.lang);
  const data = sliderValue(input, 'data') ?? 1;
  const slider = {
    action: 'data',
    x: WIDTHS[input.layout] / 2 - 130,
    y: 350,
    width: 260,
    values: DISKS,
    value: data,
    name: text('capacity.data'),
    valueText: text.plural('capacity.disks', data),
  };
  const values = { zfs: percentOf('zfs', data), ceph: percentOf('ceph', data) };
  return {
    picture: (
      <>
        <Cluster input={input} storage="zfs" data={data} />
        <Cluster input={input} storage="ceph" data={data} />
        <SliderTrack {...slider} />
      </>
    ),
    result: text(fillOf('zfs', data) > 1 ? 'capacity.overflows' : 'capacity.fits', values),
    detail: text('capacity.detail'),
    sliders: [slider],
  };
}

export const CAPACITY: Figure = {
  texts: textsOfFigure(cephTexts, 'capacity'),
  heights: { wide: 378, narrow: 378 },
  frame,
  stills: [momentWith({ data: 2 }), momentWith({ data: 4 })],
};
