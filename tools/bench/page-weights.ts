/** Measures a page's download size: bytes of HTML, CSS and JavaScript, each file gzipped. */
import { gzipSync } from 'node:zlib';
import type { Response } from '@playwright/test';
import { variants } from './effort.ts';

export interface PageWeight {
  readonly page: string;
  readonly htmlBytes: number;
  readonly cssBytes: number;
  readonly jsBytes: number;
  /** Fonts and images are reported, but are not part of the budget. */
  readonly fontBytes: number;
  readonly imageBytes: number;
  readonly files: number;
}

type Kind = 'htmlBytes' | 'cssBytes' | 'jsBytes' | 'fontBytes' | 'imageBytes';

const KINDS: Record<string, Kind> = {
  document: 'htmlBytes',
  stylesheet: 'cssBytes',
  script: 'jsBytes',
  font: 'fontBytes',
  image: 'imageBytes',
};

/** Sums the sizes of a page's responses by resource type. */
export async function weightOf(page: string, responses: readonly Response[]): Promise<PageWeight> {
  const weight = { page, htmlBytes: 0, cssBytes: 0, jsBytes: 0, fontBytes: 0, imageBytes: 0, files: 0 };
  for (const response of variants(responses)) {
    const kind = KINDS[response.request().resourceType()];
    if (!kind || response.status() !== 200) continue;
    const body = await response.body();
    weight[kind] += kind === 'fontBytes' || kind === 'imageBytes' ? body.length : gzipSync(body).length;
    weight.files++;
  }
  return weight;
}
