// SPDX-License-Identifier: Apache-2.0
// Keeps the status page current: fetches it again and applies the differences, so that focus, selection and opened
// explanations survive. All markup comes from the server; this script only ever sets text.
"use strict";

const INTERVAL_MS = 400; // with the server's 100 ms, a change shows within a second
const TIMEOUT_MS = 2500;

const page = document.getElementById("page");
const offline = document.getElementById("offline");
const icon = document.querySelector("link[rel=icon]");
const chosen = new Map(); // id of a details element: whether the user opened or closed it
let shown = "";
let answeredAt = Date.now();

function sameKind(one, other) {
  return one.nodeName === other.nodeName && one.id === other.id;
}

// A new value for a text node ends a selection in it, and an age in the same text changes every second. So the
// selection is put back on the nearest place that has the selected words.
function patchText(node, text) {
  const selection = getSelection();
  const range = selection.isCollapsed ? null : selection.getRangeAt(0);
  const [starts, ends] = [range?.startContainer === node, range?.endContainer === node];
  const from = starts ? range.startOffset : 0;
  const selected = starts || ends ? node.data.slice(from, ends ? range.endOffset : undefined) : "";
  node.data = text;
  if (!starts && !ends) return;
  const places = [text.lastIndexOf(selected, from), text.indexOf(selected, from)].filter((place) => place >= 0);
  const at = places.sort((one, other) => Math.abs(one - from) - Math.abs(other - from))[0] ?? from;
  if (ends) range.setEnd(node, Math.min(at + selected.length, text.length));
  if (starts) range.setStart(node, Math.min(at, text.length));
}

function patch(node, wanted) {
  if (node.nodeType !== Node.ELEMENT_NODE) {
    if (node.data !== wanted.data) patchText(node, wanted.data);
    return;
  }
  for (const name of node.getAttributeNames()) {
    if (!wanted.hasAttribute(name)) node.removeAttribute(name);
  }
  for (const { name, value } of wanted.attributes) {
    if (node.getAttribute(name) !== value) node.setAttribute(name, value);
  }
  const children = [...wanted.childNodes];
  const ids = new Set(children.map((child) => child.id));
  for (const child of [...node.children]) {
    if (child.id && !ids.has(child.id)) child.remove();
  }
  let present = node.firstChild;
  for (const child of children) {
    if (present && sameKind(present, child)) {
      patch(present, child);
      present = present.nextSibling;
    } else {
      node.insertBefore(child, present);
    }
  }
  while (present) {
    const next = present.nextSibling;
    present.remove();
    present = next;
  }
}

function setIcon(address) {
  if (icon.getAttribute("href") !== address) icon.setAttribute("href", address);
}

function show(text) {
  const fresh = new DOMParser().parseFromString(text, "text/html");
  const wanted = fresh.getElementById("page");
  if (!wanted) throw new Error("the answer is not the status page");
  // The server opens only the newest incident, but somebody may be reading the one before.
  for (const { id } of page.querySelectorAll("details[open]")) fresh.getElementById(id)?.toggleAttribute("open", true);
  for (const [id, open] of chosen) fresh.getElementById(id)?.toggleAttribute("open", open);
  // A resource that moves to the other node is a new element, and takes the focus along.
  const focused = document.activeElement?.closest("details")?.id;
  patch(page, wanted);
  if (focused && document.activeElement === document.body) {
    document.getElementById(focused)?.querySelector("summary").focus({ preventScroll: true });
  }
  document.title = fresh.title;
  setIcon(fresh.querySelector("link[rel=icon]").getAttribute("href"));
  shown = text;
}

function markStale(reason) {
  const node = document.getElementById("from")?.textContent ?? "the node";
  const time = page.querySelector(".freshness time")?.textContent; // in the node's time zone, as all others
  const text = `Stale. No status from ${node}${time ? ` since ${time}` : ""}: ${reason}. Retrying.`;
  if (offline.textContent !== text) offline.textContent = text;
  offline.hidden = false;
  page.classList.add("stale");
  document.title = document.title.replace(/^\S+/, "STALE");
  setIcon("icon-stale.svg");
  shown = "";
}

async function refresh() {
  try {
    // Not location.href: fetch() refuses an address with a password in it.
    const response = await fetch(location.origin + location.pathname, { signal: AbortSignal.timeout(TIMEOUT_MS) });
    if (!response.ok) throw new Error(`the server answers ${response.status}`);
    const text = await response.text();
    if (text !== shown) show(text);
    offline.hidden = true;
    answeredAt = Date.now();
  } catch (error) {
    markStale(error.name === "Error" ? error.message : "it is down or unreachable");
  }
  setTimeout(refresh, INTERVAL_MS);
}

// The keyboard causes a click on a summary, too. It comes before the element toggles.
document.addEventListener("click", (event) => {
  const details = event.target.closest("summary")?.parentElement;
  if (details) chosen.set(details.id, !details.open);
});

// A browser suspends the timers of a hidden tab or a sleeping machine.
document.addEventListener("visibilitychange", () => {
  if (!document.hidden && Date.now() - answeredAt > INTERVAL_MS + TIMEOUT_MS) markStale("the page was in the background");
});

setTimeout(refresh, INTERVAL_MS);
