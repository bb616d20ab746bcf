import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import {
  encodeFields,
  formatFragment,
  keepParts,
  parseFragment,
  readPart,
  trimPunctuation,
  withPart,
} from '#widgets/ui/frame/fragment.ts';

const name = fc.stringMatching(/^[a-z][a-z0-9-]{0,12}$/);
const fields = fc.dictionary(fc.string({ minLength: 1 }), fc.string(), { minKeys: 1, noNullPrototype: true });

describe('the URL fragment', () => {
  it.each([
    ['all of it', (text) => encodeURIComponent(text)],
    ['all of it, before a full stop', (text) => `${encodeURIComponent(text)}.`],
    ['all but the colons', (text) => encodeURIComponent(text).replaceAll('%3A', ':')],
    ['all but the ? and the =', (text) => encodeURIComponent(text).replace('%3F', '?').replace('%3D', '=')],
    [
      'all of it, in lower case',
      (text) => encodeURIComponent(text).replace(/%../g, (code) => code.toLowerCase()),
    ],
  ])('is read if a mail program has percent-encoded %s', (_, encode) => {
    const text = 'gr%C3%B6%C3%9Fe?tool=name:my%20pool%2C1,disks:2*hdd4&other=a:1';
    expect(parseFragment(trimPunctuation(`#${encode(text)}`))).toEqual(parseFragment(`#${text}`));
  });

  it('is damaged for a widget in whose name it was cut, until that widget writes to it', () => {
    const cut = parseFragment('#?calcul');
    expect(['calculator', 'other'].map((id) => readPart(cut, id).kind)).toEqual(['damaged', 'absent']);
    expect(formatFragment(withPart(cut, 'calculator', null))).toBe('');
  });

  it('keeps a heading’s anchor and a widget’s settings apart', () => {
    const fragment = parseFragment('#die-formel?calculator=mttf:26280,unit:h');
    expect(fragment.anchor).toBe('die-formel');
    expect(readPart(fragment, 'calculator')).toEqual({
      kind: 'fields',
      fields: { mttf: '26280', unit: 'h' },
    });
  });

  it('is a plain heading link when no widget has settings', () => {
    expect(formatFragment(withPart(parseFragment('#zwei'), 'calculator', null))).toBe('#zwei');
    expect(formatFragment(parseFragment(''))).toBe('');
  });

  it('round-trips any fields, independently of other parts', async () => {
    await fc.assert(
      fc.property(name, fields, name, fields, (one, its, other, others) => {
        fc.pre(one !== other);
        const hash = formatFragment(withPart(withPart(parseFragment('#a'), one, its), other, others));
        const again = withPart(parseFragment(hash), other, null);
        expect(readPart(again, one)).toEqual({ kind: 'fields', fields: its });
        expect(readPart(again, other)).toEqual({ kind: 'absent' });
        expect(again.anchor).toBe('a');
      }),
    );
  });

  it('preserves unknown parts verbatim', () => {
    const changed = withPart(parseFragment('#?later=%7Bx&calculator=a:1'), 'calculator', { a: '2' });
    expect(formatFragment(changed)).toBe('#?later=%7Bx&calculator=a:2');
  });

  it.each(['noColon', ':value', 'a:%E0%A4%A', 'a:1,,b:2', ''])('reports %j as damaged', (part) => {
    expect(readPart(parseFragment(`#?calculator=${part}`), 'calculator')).toEqual({ kind: 'damaged' });
  });

  it('parses any text without throwing', async () => {
    await fc.assert(
      fc.property(fc.string(), (hash) => {
        const fragment = parseFragment(hash);
        expect(parseFragment(formatFragment(fragment))).toEqual(fragment);
        for (const id of fragment.parts.keys()) expect(readPart(fragment, id).kind).not.toBe('absent');
      }),
    );
  });

  it('does not lose settings when a heading link is followed', () => {
    const before = parseFragment('#eins?calculator=a:1&ruler=b:2');
    const after = keepParts(parseFragment('#zwei?ruler=b:3'), before);
    expect(formatFragment(after)).toBe('#zwei?calculator=a:1&ruler=b:3');
  });

  it('escapes its separator characters', () => {
    expect(encodeFields({ 'a:b': '1,2&3=4' })).toBe('a%3Ab:1%2C2%263%3D4');
  });
});
