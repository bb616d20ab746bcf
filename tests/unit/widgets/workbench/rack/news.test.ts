import { describe, expect, it } from 'vitest';
import type { Truth } from '../../../../../src/widgets/workbench/picture/model/truths.ts';
import { newsOf, troublesOf } from '../../../../../src/widgets/workbench/rack/useNews.ts';

const truth = (key: string, text = key): Truth => ({ key, mood: 'healthy', text });

describe('news', () => {
  it('is only what was not true before', () => {
    expect(newsOf([truth('a')], [truth('a'), truth('b'), truth('c')])).toBe('b c');
  });

  it('is not that a number has run on', () => {
    expect(newsOf([truth('reset PMX2', 'in 47 s')], [truth('reset PMX2', 'in 46 s')])).toBeUndefined();
  });

  it('of a run that has just begun is what is not well', () => {
    expect(troublesOf([truth('a'), { ...truth('b'), mood: 'failed' }])).toBe('b');
    expect(troublesOf([truth('a')])).toBeUndefined();
  });

  it('stays short', () => {
    const many = Array.from({ length: 9 }, (_, at) => truth(String(at)));
    expect(newsOf([], many)).toBe('0 1 2 3');
  });
});
