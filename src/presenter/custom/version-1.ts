/** Reads decks of version 1, whose text was never markup: each line was a paragraph, or a list item after a bullet. */
import { isObject } from '#course/base/json.ts';

const BULLET = /^[-*•–]\s+/;

/** Escapes a line of plain text so that Markdown renders it literally. */
export function escapeMarkdown(line: string): string {
  return line
    .replaceAll('\r', ' ')
    .replace(/[\\`*_[|~]|<(?=\S)|&(?=#?\w+;)|^[#>+-]/g, '\\$&')
    .replace(/^(\d+)([.)])(?=\s|$)/, '$1\\$2');
}

function toMarkdown(body: string): string {
  const lines = body
    .split(/\r?\n/)
    .map((line) => line.trim())
    .filter((line) => line !== '');
  return lines
    .map((line, index) => {
      const isItem = BULLET.test(line);
      const gap = isItem && BULLET.test(lines[index - 1] ?? '') ? '\n' : '\n\n';
      return `${index === 0 ? '' : gap}${isItem ? '- ' : ''}${escapeMarkdown(line.replace(BULLET, ''))}`;
    })
    .join('');
}

/**
 * Converts the slide bodies of a version 1 deck to Markdown. Malformed data is passed through for the schema to
 * reject.
 */
export function migrateVersion1(data: Readonly<Record<string, unknown>>): unknown {
  if (!Array.isArray(data.slides)) return data;
  const slides = data.slides.map((slide: unknown) =>
    isObject(slide) && typeof slide.body === 'string' ? { ...slide, body: toMarkdown(slide.body) } : slide,
  );
  return { logo: data.logo, slides };
}
