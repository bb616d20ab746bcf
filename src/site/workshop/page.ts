import { publicAddress } from '../../widgets/ui/frame/public-address.ts';

// Script of the workshop pages: writes out each link's full URL for printing, and enables the print button.
for (const link of document.querySelectorAll<HTMLAnchorElement>('.workshop [data-address]'))
  link.textContent = publicAddress(link.href);

const button = document.querySelector<HTMLButtonElement>('.workshop [name="print"]');
if (button) {
  button.addEventListener('click', () => print());
  button.disabled = false;
}
