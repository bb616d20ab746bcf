import { describe, expect, it } from 'vitest';
import { decodeText } from '#course/files/decode-text.ts';
import {
  newSlideId,
  totalSeconds,
  withoutSlide,
  withSlideAfter,
  withSlideAt,
} from '#presenter/builder/edit.ts';
import { readSeconds } from '#presenter/builder/fields.tsx';
import { runInLink } from '#presenter/builder/Recorder.tsx';
import { DECK_FILE, parseDeck, serializeDeck } from '#presenter/custom/deck.ts';
import { deckProblemText } from '#presenter/custom/problem-text.ts';
import { SlideShow } from '#presenter/talk/state.ts';
import { parsePublicAddress, toPublic } from '#widgets/ui/frame/public-address.ts';

const input = { kind: 'hardware.fault', fault: { kind: 'power-off', host: 'PMX1' } };
const step = {
  id: 0,
  title: 'Off',
  caption: '',
  actions: [{ afterMs: 0, input }],
  waitMs: 0,
  keepsRunning: false,
  state: 'x',
};
const demo = {
  kind: 'demo',
  id: 'slide-own-2',
  title: '',
  notes: '',
  seconds: 30,
  start: { cluster: 'pair' },
  hosts: [],
  steps: [step],
};
const text = {
  kind: 'text',
  id: 'slide-own-1',
  title: 'Größe <b>',
  body: '',
  notes: '',
  seconds: 45,
  reveal: true,
};
const deck = { slides: [{ kind: 'course', id: 'slide-6', seconds: 90, reveal: false }, text, demo] };
const json = serializeDeck(deck);

describe('the deck file', () => {
  it('is read as it was written, also after an editor has saved it', () => {
    const pretty = JSON.stringify(JSON.parse(json), null, 2).replaceAll('\n', '\r\n');
    const files = [
      Buffer.from(json),
      Buffer.from(`\ufeff${pretty}`),
      Buffer.from(`\ufeff${pretty}`, 'utf16le'),
    ];
    for (const bytes of files) expect(parseDeck(decodeText(bytes))).toEqual(deck);
  });

  it.each([
    ['', { problem: 'empty' }],
    [json.slice(0, -20), { problem: 'damaged' }],
    ['{"version":1,"slides":[]}', { problem: 'foreign' }],
    [json.replace('"version":3', '"version":4'), { problem: 'newer' }],
    [' '.repeat(DECK_FILE.bytesMax) + json, { problem: 'too-large', bytesMax: 3_000_000 }],
    [json.replace('slide-6', 'a, body'), { problem: 'invalid', field: 'slides.0.id' }],
    [json.replace('slide-own-2', 'slide-own-1'), { problem: 'invalid', field: 'slides' }],
    [json.replace('"cluster":"pair"', '"cluster":7'), { problem: 'invalid', field: 'slides.2.start' }],
    [
      json.replace('power-off', 'explode'),
      { problem: 'invalid', field: 'slides.2.steps.0.actions.0.input.fault.kind' },
    ],
    [
      serializeDeck({ slides: [], logo: 'https://example.org/logo.png' }),
      { problem: 'invalid', field: 'logo' },
    ],
    [
      serializeDeck({ slides: [], logo: 'data:text/html;base64,AAAA' }),
      { problem: 'invalid', field: 'logo' },
    ],
    [
      serializeDeck({ slides: [], images: [{ name: 'a', alt: '', data: 'https://example.org/a.png' }] }),
      { problem: 'invalid', field: 'images.0.data' },
    ],
    ...[
      [{ kind: 'lab', page: '//example.org' }, 'page'],
      [{ kind: 'drill', case: 7 }, 'case'],
      [{ kind: 'own', file: 'a: b' }, 'file'],
    ].map(([exercise, field]) => [
      serializeDeck({ slides: [{ ...text, kind: 'exercise', exercise }] }),
      { problem: 'invalid', field: `slides.0.exercise.${field}` },
    ]),
  ])('names what is wrong (%#)', (file, problem) => {
    expect(parseDeck(file)).toEqual(problem);
  });
});

describe('a deck over a limit', () => {
  const times = (count: number, one: object) =>
    Array.from({ length: count }, (_, at) => ({ ...one, id: one === step ? at : `slide-own-${at}` }));
  const second = (slide: object) => ({ slides: [deck.slides[0], slide] });
  const withStep = (changes: object) => second({ ...demo, steps: [{ ...step, ...changes }] });

  it.each([
    [{ slides: times(101, text) }, 'slides', 100],
    [{ slides: times(6, demo) }, 'demos', 5],
    [{ slides: [], logo: `data:image/png;base64,${'A'.repeat(500_000)}` }, 'logo', 420_000],
    [second({ ...text, title: 'x'.repeat(101) }), 'slides.1.title', 100],
    [second({ ...text, body: 'x'.repeat(5001) }), 'slides.1.body', 5000],
    [second({ ...text, notes: 'x'.repeat(5001) }), 'slides.1.notes', 5000],
    [second({ ...text, seconds: 7201 }), 'slides.1.seconds', 7200],
    [second({ ...demo, steps: times(101, step) }), 'slides.1.steps', 100],
    [withStep({ caption: 'x'.repeat(201) }), 'slides.1.steps.0.caption', 200],
    [withStep({ actions: Array(2001).fill(step.actions[0]) }), 'slides.1.steps.0.actions', 2000],
    [withStep({ waitMs: 3_600_001 }), 'slides.1.steps.0.waitMs', 3_600_000],
  ])('names that limit (%#)', (tooLarge, field, limit) => {
    expect(parseDeck(serializeDeck(tooLarge))).toEqual({ problem: 'over-limit', field, limit });
  });

  const image = { name: 'a', alt: '', data: `data:image/png;base64,${'A'.repeat(500_000)}` };
  it.each([
    [{ slides: times(101, text) }, 'too many slides. The limit is 100.'],
    [{ slides: [], logo: image.data }, 'logo is larger than the limit of 300 kB.'],
    [{ slides: [], images: [image] }, 'Image 1 of the deck is larger than the limit of 300 kB.'],
    [second({ ...text, title: 'x'.repeat(101) }), 'On slide 2, the field “title” exceeds the limit of 100.'],
    [second({ ...text, title: 7 }), 'on slide 2, the field “title” is missing or invalid.'],
  ])('is explained in the presenter’s terms (%#)', (refused, message) => {
    expect(deckProblemText('en', parseDeck(serializeDeck(refused)))).toContain(message);
  });

  it('opens at the limits', () => {
    const full = { slides: times(100, text).map((one, at) => (at < 5 ? { ...demo, id: one.id } : one)) };
    expect(parseDeck(serializeDeck(full))).toEqual(full);
  });
});

it('orders slides, sums their time and finds a free id', () => {
  expect(withSlideAt(deck, demo.id, 0).slides.map(({ kind }) => kind)).toEqual(['demo', 'course', 'text']);
  expect(withSlideAt(deck, demo.id, 3)).toBe(deck);
  const kindsAfter = (previous?: string) =>
    withSlideAfter(withoutSlide(deck, demo.id), demo, previous).slides.map(({ kind }) => kind);
  expect(kindsAfter(deck.slides[0]?.id)).toEqual(['course', 'demo', 'text']);
  expect(kindsAfter('removed')).toEqual(['course', 'text', 'demo']);
  expect(totalSeconds(deck)).toBe(165);
  expect([newSlideId(deck), newSlideId(withoutSlide(deck, text.id))]).toEqual(['slide-own-3', 'slide-own-1']);
});

it.each([
  ['1:30', 90],
  [' 01:02:03 ', 3723],
  ['90 s', 90],
  ['1,5', 90],
  ['2 min 5 s', 125],
  ['3 h', undefined],
  ['-1', undefined],
  ['soon', undefined],
])('reads the time "%s"', (typed, seconds) => {
  expect(readSeconds(typed, 'de', 7200)).toBe(seconds);
});

it('finds the run in a pasted link', () => {
  expect(runInLink(' https://x.test/labs/lab-02/#lab-02?lab-02=run:2-AB\ncd,step:1. ')).toBe('2-ABcd');
  expect(runInLink('https://x.test/sandbox/')).toBe('');
});

it('moves the audience’s link to the public address', () => {
  for (const typed of [
    'example.org/kurs',
    ' https://example.org/kurs/en/ ',
    'https://example.org/kurs/presenter/?deck=own',
  ])
    expect(parsePublicAddress(typed)).toBe('https://example.org/kurs/');
  for (const typed of ['', 'two words', 'ftp://example.org', 'javascript:alert(1)'])
    expect(parsePublicAddress(typed)).toBeUndefined();
  const own = 'http://localhost:4321/en/sandbox/#sandbox?sandbox=run:2-x';
  expect(toPublic(own, 'http://localhost:4321/', 'https://example.org/kurs/')).toBe(
    'https://example.org/kurs/en/sandbox/#sandbox?sandbox=run:2-x',
  );
  expect(toPublic(own, 'http://localhost:4321/', undefined)).toBe(own);
});

it('reveals a slide step by step, and returns to its end', () => {
  const show = new SlideShow(
    [
      { id: 'a', reveals: 2 },
      { id: 'b', reveals: 0 },
    ],
    '16:9',
    () => 0,
  );
  const after = (move) => {
    show[move]();
    return `${show.state.value.slide}${show.state.value.revealed ?? 0}`;
  };
  const moves = ['backward', 'forward', 'forward', 'forward', 'forward', 'backward', 'backward'];
  expect(moves.map(after)).toEqual(['a0', 'a1', 'a2', 'b0', 'b0', 'a2', 'a1']);
});

it('keeps an image whose name was saved with a decomposed umlaut', () => {
  const deck = { slides: [], images: [{ name: 'büro', alt: '', data: 'data:image/png;base64,AAAA' }] };
  expect(parseDeck(serializeDeck(deck).normalize('NFD'))).toEqual(deck);
});
