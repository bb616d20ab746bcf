/** Collects the handout's solutions at its end. Runs in the browser, after the pages have been merged. */

/**
 * Numbers the questions, and moves the solutions of all labs and questions to a final section titled `heading`.
 * Without a heading, the solutions are removed.
 */
export function moveSolutions(heading: string | undefined): void {
  const make = (tag: string, ...content: (Node | string)[]) => {
    const element = document.createElement(tag);
    element.append(...content);
    return element;
  };
  /** Returns an answer's content without its `<details>` wrapper. */
  const unwrap = (answer: Element): readonly Node[] => {
    if (!(answer instanceof HTMLDetailsElement)) return [answer];
    answer.querySelector('summary')?.remove();
    return [...answer.childNodes];
  };
  const extractAnswers = (container: Element): readonly Node[] => {
    const answers = [...container.querySelectorAll('.lab-answer, .check-solution')];
    for (const answer of answers) answer.remove();
    return answers.flatMap(unwrap);
  };

  const extractLabSolutions = (sheet: HTMLElement): readonly Node[] => {
    const steps = [...sheet.querySelectorAll(':scope > ol > li')].map((step) =>
      make('li', make('strong', step.querySelector('strong')?.textContent ?? ''), ...extractAnswers(step)),
    );
    sheet.replaceWith(...unwrap(sheet));
    return [make('h3', sheet.dataset.title ?? ''), make('ol', ...steps)];
  };
  const extractQuestionSolutions = (article: Element): readonly Node[] => {
    const questions = [...article.querySelectorAll('.check')];
    for (const [index, question] of questions.entries())
      question.querySelector('legend')?.prepend(`${index + 1}. `);
    const answers = questions.map((question) => make('li', ...extractAnswers(question)));
    return answers.length > 0 ? [make('ol', ...answers)] : [];
  };

  const solutionsSection = make('article');
  for (const article of document.querySelectorAll('article')) {
    const title = article.querySelector('h1, h2')?.textContent ?? '';
    const labs = [...article.querySelectorAll<HTMLElement>('.lab-sheet')].flatMap(extractLabSolutions);
    const found = [...extractQuestionSolutions(article), ...labs];
    if (found.length > 0) solutionsSection.append(make('h2', title), ...found);
  }
  if (heading === undefined) return;
  solutionsSection.prepend(make('h1', heading));
  solutionsSection.className = 'solutions sl-markdown-content';
  document.body.append(solutionsSection);
}
