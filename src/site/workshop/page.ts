import { publicAddress } from '../../widgets/ui/frame/public-address.ts';

// On paper, a link is only useful with its whole address.
for (const link of document.querySelectorAll<HTMLAnchorElement>('.workshop [data-address]'))
  link.textContent = publicAddress(link.href);

const button = document.querySelector<HTMLButtonElement>('.workshop [name="print"]');
if (button) {
  button.addEventListener('click', () => print());
  button.disabled = false;
}
