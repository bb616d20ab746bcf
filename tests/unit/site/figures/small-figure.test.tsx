import { readFileSync } from 'node:fs';
import { parse } from 'node-html-parser';
import { render } from 'preact-render-to-string';
import { describe, expect, it } from 'vitest';
import { type FigureState, SmallFigure } from '../../../../src/site/figures/small/SmallFigure.tsx';
import { viewOf } from '../../../../src/site/figures/small/view.ts';

const statesOf = (count: number): FigureState[] =>
  Array.from({ length: count }, (_, at) => ({
    label: `State ${at}`,
    picture: <i />,
    caption: `Caption ${at}.`,
  }));
const figureOf = (states: readonly FigureState[]) =>
  parse(render(<SmallFigure id="test" title="A test" states={states} />));

describe('the frame of a small figure', () => {
  it('has one named group of radio buttons and starts in the first state', () => {
    const group = figureOf(statesOf(3)).querySelector('[role="radiogroup"]');
    const buttons = group?.querySelectorAll('label input[type="radio"]') ?? [];
    expect(group?.getAttribute('aria-label')).toBe('A test');
    expect(buttons.map((button) => button.hasAttribute('checked'))).toEqual([true, false, false]);
    expect(new Set(buttons.map((button) => button.getAttribute('name')))).toEqual(new Set(['figure-test']));
  });

  it('describes each button with the caption of its state', () => {
    const figure = figureOf(statesOf(2));
    const descriptions = figure
      .querySelectorAll('input')
      .map((button) => figure.getElementById(button.getAttribute('aria-describedby') ?? '')?.text);
    expect(descriptions).toEqual(['Caption 0.', 'Caption 1.']);
  });

  it('repeats each label in its state, for print', () => {
    const labels = figureOf(statesOf(2)).querySelectorAll('.small-figure-state .small-figure-label');
    expect(labels.map(({ text }) => text)).toEqual(['State 0', 'State 1']);
  });

  it('has no buttons for a single state, and opens the caption with the result', () => {
    const figure = figureOf([{ picture: <i />, result: 'It works.', caption: 'This is why.' }]);
    expect(figure.querySelector('input')).toBeNull();
    expect(figure.querySelector('.small-figure-caption')?.innerHTML).toBe('<b>It works. </b>This is why.');
  });

  it('accepts exactly as many states as the style sheet can show', () => {
    const css = readFileSync('src/site/figures/small/small-figure.css', 'utf8');
    const rules = [
      ...css.matchAll(/label:nth-child\((\d+)\) :checked\) \.small-figure-state:nth-child\(\1\)/g),
    ];
    expect(() => figureOf(statesOf(rules.length))).not.toThrow();
    // A render that throws would leave a batch of signals open, and stall later tests in this process.
    expect(() => SmallFigure({ id: 'test', title: '', states: statesOf(rules.length + 1) })).toThrow(
      `more than ${rules.length} states`,
    );
  });
});

it.each(['missing', 'constructor'])('lists the views of a component when a lesson asks for "%s"', (name) => {
  const views = { first: () => null, second: () => null };
  expect(() => viewOf('TestFigure', views, name)).toThrow(
    `<TestFigure> has no view "${name}". Use one of: first, second.`,
  );
});
