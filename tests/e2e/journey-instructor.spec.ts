/** An instructor downloads the pack and teaches a class in a room without internet. */

import { readFileSync } from 'node:fs';
import { isSoak, oneThenSoak } from '@one-pod/simulator/internal/tests/soak.ts';
import type { Page } from '@playwright/test';
import { cell, openEditor, pageOf, run } from './cell-card.ts';
import { openResults } from './class-view.ts';
import { desktop, expect, phone, test, waitForPrefetches } from './fixtures.ts';
import { byMouse, doExercise, saveWorkAsFile } from './hands.ts';
import { ROOM_HOST, Room } from './room.ts';
import { type UnpackedWorkshop, unpackForServer } from './unpacked-workshop.ts';

const exercise = 'handoff/gather.ts';
const solvers = Array.from({ length: isSoak ? 4 : 0 }, (_, at) => `Reader ${at + 1}`);

let room: Room;
let workshop: UnpackedWorkshop | undefined;
test.beforeEach(async () => {
  room = await Room.open();
});
test.afterEach(async () => {
  await room.close();
  workshop?.remove();
});

for (const [[width, viewport], details] of oneThenSoak(Object.entries({ desktop, phone })))
  test(
    `${width}: a class runs from the downloaded pack, and a participant takes their work home`,
    details,
    async ({ page }) => {
      test.slow();
      await page.setViewportSize(viewport);
      await page.goto('workshop/');
      const download = page.waitForEvent('download');
      await page.getByRole('link', { name: 'Download the workshop pack' }).click();
      workshop = unpackForServer(await (await download).path());
      const classView = await room.startClass(workshop.folder);
      await expect(room.startClass(workshop.folder)).rejects.toThrow(
        `already running at ${classView.origin}`,
      );

      const projector = await room.page({ viewport });
      await openResults(projector, classView.href);
      const status = projector.locator('one-pod-class [data-part="status"]');
      const join = async (name: string, path = pageOf(exercise)): Promise<Page> => {
        const person = await room.page({ viewport, baseURL: `http://${ROOM_HOST}:${classView.port}/` });
        await person.goto(path);
        const invitation = person.getByRole('form', { name: 'Join the class' });
        await invitation.getByLabel('Name').fill(name);
        await invitation.getByRole('button', { name: 'Join' }).click();
        await expect(invitation).toBeHidden();
        return person;
      };

      // Kim loses the network, solves the exercise anyway, and closes the laptop.
      const kim = await join('Kim');
      await openEditor(cell(kim, exercise));
      await expect(kim.locator('.cm-editor')).toBeVisible();
      await run(cell(kim, exercise));
      await waitForPrefetches(kim);
      await kim.context().setOffline(true);
      await doExercise(cell(kim, exercise), byMouse);
      await expect(kim.getByText('Your results are saved here')).toBeAttached();
      await kim.clock.install();

      // Another Kim only joins. In a soak run, more people join and solve the exercise.
      await join('Kim', 'mysteries/');
      for (const name of solvers) await doExercise(cell(await join(name), exercise), byMouse);
      await expect(status).toHaveText(
        isSoak ? '6 participants, 4 exercises solved' : /^2 participants, nothing solved yet/,
      );
      await expect(projector.getByRole('rowheader', { name: 'Kim' })).toHaveText(['Kim (1)', 'Kim (2)']);

      await kim.clock.fastForward('10:00');
      await kim.context().setOffline(false);
      await expect(status).toHaveText(
        isSoak ? '6 participants, 5 exercises solved' : '2 participants, 1 exercise solved',
      );
      await expect(projector.getByRole('columnheader', { name: /^Step/ })).toHaveText(['Step 14']);
      if (width === 'desktop') await expect(projector.locator('tbody tr').last()).toBeInViewport();
      const backup = projector.waitForEvent('download');
      await projector.getByRole('button', { name: 'Download a backup' }).click();
      expect(readFileSync(await (await backup).path(), 'latin1')).toMatch(/^SQLite format 3.*Kim/s);

      await kim.goto('your-work/');
      const file = await saveWorkAsFile(kim.locator('main'));
      expect(JSON.parse(readFileSync(file, 'utf8')).solved).toMatchObject([{ cell: exercise }]);
      // At home, Kim opens the saved file in the published book.
      await page.goto('your-work/');
      await page.getByLabel('Open a file').setInputFiles(file);
      await expect(page.getByText(/^Added .* 1 solved exercise/)).toBeVisible();
      await page.goto(pageOf(exercise));
      await expect(cell(page, exercise).getByText('✓ solved')).toBeVisible();
    },
  );
