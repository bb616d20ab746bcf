/** Puts slides on the page as the build writes them, with only what the deck's scripts read. */
export function addCourseSlides(): void {
  const slide = (id: string, title: string, attributes: string) => `
    <section class="slide" id="${id}" data-title="${title}" data-seconds="60" ${attributes}>
      <div class="slide-sheet"><h2>${title}</h2><div class="slide-body"><ul><li>One</li><li>Two</li></ul></div></div>
      <div class="slide-notes"><p>Notes on ${title}</p></div>
    </section>`;
  const slides = [
    slide('slide-11', 'Dual node', 'data-module="M7" data-of-talk data-webinar-seconds="90"'),
    slide('slide-1', 'Welcome', 'data-module="M0" data-of-talk'),
    slide('slide-12', 'Live demo', 'data-module="M8" data-of-talk data-short-seconds="735"'),
    slide('slide-l1-3', 'Quorum', 'data-module="M1"'),
    slide('slide-takeaways', 'Takeaways', 'data-module="webinar" data-reveal="items"'),
  ];
  document.body.insertAdjacentHTML('beforeend', `<div class="deck">${slides.join('')}</div>`);
}
