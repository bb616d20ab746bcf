/** Opens and closes the search dialog. It imports nothing, so that it stays inline. */

class SiteSearch extends HTMLElement {
  connectedCallback() {
    const dialog = this.querySelector('dialog');
    const input = this.querySelector('input');
    const opener = this.querySelector<HTMLButtonElement>('.search-open');
    if (!dialog || !input || !opener) return;
    const open = () => {
      dialog.showModal();
      input.focus();
    };
    opener.addEventListener('click', open);
    dialog.addEventListener('click', (event) => {
      const isOutside = event.target === dialog;
      const isLeaving = event.target instanceof Element && event.target.closest('a, .search-close') !== null;
      if (isOutside || isLeaving) dialog.close();
    });
    document.addEventListener('keydown', (event) => {
      if (!(event.ctrlKey || event.metaKey) || event.key.toLowerCase() !== 'k') return;
      event.preventDefault();
      if (dialog.open) dialog.close();
      else open();
    });
    input.form?.addEventListener('submit', (event) => {
      event.preventDefault();
      input.dataset.entered = input.value;
    });
  }
}

customElements.define('quorate-search', SiteSearch);
