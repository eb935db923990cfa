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
/** The name that Kim joins with. Every page must show it as text. */
const KIM = '<img src=x onerror=alert(1)>';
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
      await projector.goto(new URL('#key=from-before-a-restart', classView).href);
      await expect(projector.getByText('This key has expired')).toBeVisible();
      await openResults(projector, classView.href);
      const table = projector.getByRole('region', { name: 'Solved exercises and mysteries' });
      const kims = table.getByRole('rowheader', { name: KIM });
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
      const kim = await join(KIM);
      await expect(kim.getByText(`In the class as ${KIM}`)).toBeAttached();
      await expect(kim.getByRole('main')).toBeFocused();
      await openEditor(cell(kim, exercise));
      await expect(kim.locator('.cm-editor')).toBeVisible();
      await run(cell(kim, exercise));
      await waitForPrefetches(kim);
      await kim.context().setOffline(true);
      await doExercise(cell(kim, exercise), byMouse);
      await expect(kim.getByText('Your results are saved here')).toBeAttached();
      await kim.clock.install();

      // Someone with the same name only joins. In a soak run, more people join and solve the exercise.
      await join(KIM, 'mysteries/');
      for (const name of solvers) await doExercise(cell(await join(name), exercise), byMouse);
      await expect(status).toHaveText(
        isSoak ? '6 participants, 4 exercises solved' : /^2 participants, nothing solved yet/,
      );
      await expect(kims).toHaveText([`${KIM} (1)`, `${KIM} (2)`]);
      expect(projector.url()).not.toContain('key');

      await kim.clock.fastForward('10:00');
      await kim.context().setOffline(false);
      await expect(status).toHaveText(
        isSoak ? '6 participants, 5 exercises solved' : '2 participants, 1 exercise solved',
      );
      const kimsResult = table.getByTitle(/^<img src=x onerror=alert\(1\)>.*: Keep them together/);
      await expect(kimsResult).toContainText('✓');
      await expect(projector.getByRole('columnheader', { name: /^Step/ })).toHaveText(['Step 14']);
      if (width === 'desktop') await expect(projector.locator('tbody tr').last()).toBeInViewport();
      const backup = projector.waitForEvent('download');
      await projector.getByRole('button', { name: 'Download a backup' }).click();
      expect(readFileSync(await (await backup).path(), 'latin1')).toMatch(/^SQLite format 3.*onerror/s);

      await test.step('a participant from an earlier release is asked to join again, and keeps their results', async () => {
        await kim.evaluate(() => {
          const { followsRoom: _, ...earlier } = JSON.parse(localStorage.getItem('one-pod.class') ?? '');
          localStorage.setItem('one-pod.class', JSON.stringify(earlier));
        });
        await kim.goto('your-work/');
        const invitation = kim.getByRole('form', { name: 'Join the class' });
        const bar = kim.getByRole('region', { name: 'Your class' });
        await expect(invitation).toContainText('have an error');
        await expect(bar).toHaveCount(0);
        await invitation.getByRole('button', { name: 'Join' }).click();
        await expect(bar).toContainText(KIM);
        await expect(kims).toHaveCount(2);
        await expect(kimsResult).toContainText('✓');
      });

      await test.step('leaving asks first, and removes the participant from the results', async () => {
        const book = kim.getByRole('link', { name: 'download the book' });
        await expect(book).toBeVisible();
        await expect(book).toHaveAttribute('download', 'one-pod.zip');
        await kim.getByRole('button', { name: 'Leave', exact: true }).click();
        await expect(kim.getByRole('dialog')).toContainText('close the tab instead');
        await kim.keyboard.press('Enter');
        await kim.getByRole('button', { name: 'Leave', exact: true }).click();
        await kim.getByRole('button', { name: 'Leave and delete' }).click();
        await expect(kims).toHaveCount(1);
        await expect(kimsResult).toHaveCount(0);
      });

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
