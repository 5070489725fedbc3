<script setup lang="ts">
import {
  computed,
  onScopeDispose,
  ref,
  useId,
  useTemplateRef,
  type Component,
  type CSSProperties,
} from 'vue';
import { t } from '../../i18n/text';
import { isPresenting, isScripted } from '../../navigation/presenting';
import { useElementSize } from '../../ui/element-size';
import { useRowMenu } from '../../ui/list/row-menu';
import type { MenuItem } from '../../ui/overlays/menu';
import UiContextMenu from '../../ui/overlays/UiContextMenu.vue';
import type { ClusterKind, LinkWords, NewElection } from '../../members/cluster-kind';
import { stateWord, type MemberView } from '../../members/nodes';
import type { Vacancy } from '@shared/contract/health';
import { layoutRing, nextNode, roomNeeded, type Point, type RingScale } from './ring';
import { useRingDrag } from './ring-drag';
import RingBackdrop from './RingBackdrop.vue';
import RingCard from './RingCard.vue';

/** The members as a ring: who leads, who follows, who is down. The user chooses one by click or arrow keys. */
const {
  members,
  chosen,
  label,
  vacancy,
  elected,
  toolbar,
  menuOf,
  linkTrouble,
  draw,
  scale = 'desk',
} = defineProps<{
  members: readonly MemberView[];
  /** ID of the member whose details are open. */
  chosen: string | null;
  label: string;
  /** Why there is no leader; null while somebody leads. */
  vacancy: Vacancy | null;
  /** The election that is just over; null for none. */
  elected: NewElection | null;
  /** At the card under the pointer, or at the chosen one while the keyboard is in the ring; see `ClusterKind`. */
  toolbar?: Component | undefined;
  /** The menu of a member's card, by the member's ID. */
  menuOf?: ((id: string) => readonly MenuItem[]) | undefined;
  /** See `ClusterParts`. */
  linkTrouble: (from: string, to: string) => LinkWords | null;
  /** See `ClusterKind`. */
  draw: ReturnType<ClusterKind['use']>['draw']['value'];
  scale?: RingScale;
}>();
const emit = defineEmits<{ choose: [id: string] }>();

/** A ring of one or two nodes could be lower, and would look squeezed. Pixels. */
const MIN_SIZE = 210;
const frame = useTemplateRef<HTMLElement>('frame');
const list = useTemplateRef<HTMLElement>('list');
const listId = useId();
const size = useElementSize(frame);
/** Computed separately, so that the ring is not laid out again whenever a member's status changes. */
const count = computed(() => members.length);
const layout = computed(() => layoutRing(count.value, size.value, scale));
/** The least height that its smallest cards fit into. Pixels. */
const wanted = computed(() => Math.max(MIN_SIZE, roomNeeded(count.value, size.value.width).height));

const drag = useRingDrag(
  () => layout.value,
  () => members,
  (outcome) => {
    if (outcome.kind === 'pull') draw?.pull(outcome.id);
    else draw?.divide(outcome.sides);
  },
);
function onPointerdown(event: PointerEvent): void {
  if (draw && event.target instanceof Element && !event.target.closest('[role="option"], [role="toolbar"]'))
    drag.begin(event, null);
}
const drawn = computed(() => {
  const outcome = drag.outcome.value;
  if (!drag.isDrawing.value) return null;
  if (!outcome) return t(drag.line.value ? 'members.ring.drawOn' : 'members.ring.pullOn');
  if (outcome.kind === 'pull') return t('members.ring.pulls', { name: nameOfId(outcome.id) });
  const sides = outcome.sides.map((side) => side.map(nameOfId).join(', '));
  return t('members.ring.divides', { sides: sides.join(' | ') });
});
/** Above the pointer, and inside the ring. */
const atPointer = computed((): CSSProperties => {
  const { x, y } = drag.pointer.value ?? { x: 0, y: 0 };
  const { width } = layout.value.area;
  return {
    transform: `translate(clamp(0px, ${x}px - 50%, ${width}px - 100%), max(0px, ${y}px - 100% - 12px))`,
  };
});
const nameOfId = (id: string) => members.find((view) => view.id === id)?.name ?? id;

/** The members from which this one is cut off; none while it reaches most of them. */
const cutFrom = ({ name, isCutOff }: MemberView) =>
  (isCutOff ? members : []).flatMap(({ name: other }) =>
    linkTrouble(other, name)?.isCut === true || linkTrouble(name, other)?.isCut === true ? [other] : [],
  );

/** A card with less width has room for one button beside its name. Pixels. */
const ROOMY = 200;
/** The pointer needs a moment to move from a card to the toolbar at its edge. Milliseconds. */
const LINGER_MS = 120;
const hovered = ref<string | null>(null);
const menuOpen = ref(false);
let leaving: ReturnType<typeof setTimeout> | undefined;
function enter(name: string): void {
  clearTimeout(leaving);
  if (!menuOpen.value) hovered.value = name;
}
function leave(): void {
  clearTimeout(leaving);
  leaving = setTimeout(() => {
    if (!menuOpen.value) hovered.value = null;
  }, LINGER_MS);
}
onScopeDispose(() => clearTimeout(leaving));

/** Whether the keyboard is in the ring, or in a menu of it: the chosen member has the toolbar then. */
const focused = ref(false);
function onFocus({ target }: FocusEvent): void {
  focused.value = target instanceof Element && target.matches(':focus-visible');
  if (focused.value && target === list.value) followKeyboard();
}
/** A pointer that rests on a card gives way to the keyboard until it moves again. */
function followKeyboard(): void {
  focused.value = true;
  hovered.value = null;
}
function onBlur({ relatedTarget: to }: FocusEvent): void {
  const stays = to instanceof Element && frame.value?.contains(to);
  if (!stays && !menuOpen.value) focused.value = false;
}
/** The member with the toolbar. */
const active = computed(() => {
  const shown = hovered.value ?? (focused.value ? chosen : null);
  const index = members.findIndex(({ id }) => id === shown);
  const view = members[index];
  const at = layout.value.nodes[index];
  return view && at && toolbar ? { view, at } : null;
});

/** The list has the focus and the chosen option is its active one: arrow keys move around the ring. */
function onKey(event: KeyboardEvent): void {
  // These two take a drill's steps.
  if (isScripted.value && ['ArrowLeft', 'ArrowRight'].includes(event.key)) return;
  const index = members.findIndex(({ id }) => id === chosen);
  const to = nextNode(event.key, index, members.length);
  const next = to === null ? undefined : members[to];
  if (!next) return;
  event.preventDefault();
  list.value?.focus();
  followKeyboard();
  emit('choose', next.id);
}

const menu = useRowMenu(
  () => members.findIndex(({ id }) => id === chosen),
  (index) => {
    const id = members[index]?.id;
    if (id === undefined) return null;
    emit('choose', id);
    return () => menuOf?.(id) ?? [];
  },
);

/** The box of a card, `by` so far from its place. */
function boxOf(at: Point | undefined, by: Point = { x: 0, y: 0 }): CSSProperties {
  const { width, height } = layout.value.card;
  const [x, y] = [(at?.x ?? 0) + by.x - width / 2, (at?.y ?? 0) + by.y - height / 2];
  return { width: `${width}px`, height: `${height}px`, transform: `translate(${x}px, ${y}px)` };
}

function nameOf({ name, node, role, term }: MemberView): string {
  const said = {
    name,
    role: t(`members.role.${role}`),
    term: term === null ? t('members.ring.noTerm') : t('members.ring.nodeTerm', { term }),
  };
  if (!node) return t('members.ring.member', said);
  const { key, named } = stateWord(node);
  return t('members.ring.node', { ...said, state: t(key, named) });
}
</script>

<template>
  <div class="relative min-w-0" :class="scale" :style="{ minHeight: `${wanted}px` }">
    <div
      ref="frame"
      class="absolute inset-0"
      :class="drag.isDrawing.value ? 'overflow-hidden' : 'overflow-auto'"
      @focusin="onFocus"
      @focusout="onBlur"
    >
      <div
        data-ring
        class="relative touch-none select-none"
        :style="{ width: `${layout.area.width}px`, height: `${layout.area.height}px` }"
        @pointerdown="onPointerdown"
      >
        <RingBackdrop
          :layout="layout"
          :members="members"
          :vacancy="vacancy"
          :elected="elected"
          :link-trouble="linkTrouble"
          :line="drag.line.value"
        />
        <UiContextMenu :label="t('members.ring.menu')" :items="menu.items.value">
          <ul
            ref="list"
            role="listbox"
            tabindex="0"
            class="group m-0 list-none p-0 outline-none"
            :aria-label="label"
            :aria-activedescendant="chosen === null ? undefined : `${listId}-${chosen}`"
            @keydown="onKey"
            @contextmenu.capture="menu.onContextmenu"
          >
            <li
              v-for="(view, index) in members"
              :id="`${listId}-${view.id}`"
              :key="view.id"
              role="option"
              :data-index="index"
              tabindex="-1"
              class="absolute top-0 left-0 rounded-xl outline-offset-6 outline-accent group-focus-visible:aria-selected:outline-2"
              :aria-selected="view.id === chosen"
              :aria-label="nameOf(view)"
              :style="boxOf(layout.nodes[index], drag.offsetOf(view.id))"
              @pointerdown="draw && drag.begin($event, view.id)"
              @click="emit('choose', view.id)"
              @keydown.enter="emit('choose', view.id)"
              @pointerenter="enter(view.id)"
              @pointermove="enter(view.id)"
              @pointerleave="leave"
            >
              <RingCard
                :view="view"
                :size="layout.card"
                :chosen="view.id === chosen && !isPresenting"
                :members="members"
                :scale="scale"
                :cut-from="cutFrom(view)"
              />
            </li>
          </ul>
        </UiContextMenu>
        <p
          v-if="drawn"
          class="pointer-events-none absolute top-0 left-0 w-max rounded-md border border-cutoff bg-raised px-2 py-1 shadow-lift"
          role="status"
          :style="atPointer"
        >
          {{ drawn }}
        </p>
        <!-- At the corner of the card, where only its name's line ends. -->
        <div
          v-if="active && !drag.isDrawing.value"
          class="pointer-events-none absolute top-0 left-0 flex items-start justify-end"
          :style="boxOf(active.at)"
        >
          <component
            :is="toolbar"
            v-model:menu-open="menuOpen"
            class="pointer-events-auto -mt-2.5 mr-1"
            :view="active.view"
            :compact="layout.card.width < ROOMY"
            @pointerenter="enter(active.view.id)"
            @pointerleave="leave"
          />
        </div>
      </div>
    </div>
  </div>
</template>

<style scoped>
/* The parts of the ring take their stroke from here. */
.desk {
  --ring-stroke: 1px;
  background: radial-gradient(
      color-mix(in srgb, var(--line-strong) 60%, transparent) 0.8px,
      transparent 1.2px
    )
    center / 20px 20px;
}
.hall {
  --ring-stroke: 2px;
}
</style>
