import { serveStandIn } from '../../runtime/webcontainer/standin/servers.ts';
import { asReader, expect, test } from '../fixtures.ts';
import { LabPage } from '../lab-page.ts';

// The pages' Content Security Policy allows the real WebContainer service, but not our local stand-in.
test.use({ ...asReader, bypassCSP: true });

test('the Lab starts, and its terminal has kubectl', async ({ page }) => {
  const standIn = await serveStandIn();
  try {
    await page.addInitScript(
      (url) => Object.assign(globalThis, { WEBCONTAINER_API_IFRAME_URL: url }),
      standIn.origin,
    );
    const lab = new LabPage(page);
    await lab.start('lab/');
    await lab.type('kubectl run nginx --image nginx');
    await expect(lab.terminal).toContainText('pod/nginx created');
    await page.close();
  } finally {
    await standIn.close();
  }
});
