"use strict";
/* Builds elements, and updates the page in place, so that selected text and the keyboard's focus survive a refresh. */
window.Dom = (() => {
  function make(name, attributes = {}, ...children) {
    const made = document.createElement(name);
    for (const [key, value] of Object.entries(attributes)) made.setAttribute(key, value);
    made.append(...children);
    return made;
  }

  /** Changing a text would move a selection that starts or ends in it, so the selection is set again. */
  function rewrite(text, data) {
    if (text.data === data) return;
    const selection = getSelection(), { anchorNode, anchorOffset, focusNode, focusOffset } = selection, length = text.length;
    const moved = (node, offset) => node !== text ? offset : offset === length ? data.length : Math.min(offset, data.length);
    text.data = data;
    if (anchorNode === text || focusNode === text) {
      selection.setBaseAndExtent(anchorNode, moved(anchorNode, anchorOffset), focusNode, moved(focusNode, focusOffset));
    }
  }

  function adopt(shown, fresh) {
    if (shown instanceof Text) return rewrite(shown, fresh.data);
    for (const name of shown.getAttributeNames()) if (!fresh.hasAttribute(name)) shown.removeAttribute(name);
    for (const { name, value } of fresh.attributes) if (shown.getAttribute(name) !== value) shown.setAttribute(name, value);
    update(shown, ...fresh.childNodes);
  }

  /** Identifies siblings by their type and their attribute data-key, and those that share both by their order. */
  function keyed(nodes) {
    const counts = new Map();
    return new Map(nodes.map(node => {
      const key = node.nodeName + " " + (node.dataset?.key ?? "");
      counts.set(key, (counts.get(key) ?? 0) + 1);
      return [counts.get(key) + " " + key, node];
    }));
  }

  /** Makes the children of an element equal to the given nodes and texts, and reuses those that it has. */
  function update(parent, ...children) {
    const shown = keyed([...parent.childNodes]), fresh = keyed(children.map(child => child instanceof Node ? child : new Text(child)));
    for (const [key, node] of shown) {
      if (fresh.has(key)) continue;
      // Otherwise the keyboard would start again at the top of the page.
      if (node.contains(document.activeElement)) parent.closest("[tabindex]")?.focus({ preventScroll: true });
      node.remove();
    }
    // A node that is moved loses the selection and the focus, so the others move around the one that has them.
    const selection = getSelection(), held = selection.isCollapsed ? document.activeElement : selection.anchorNode;
    let next = parent.firstChild;
    for (const [key, wanted] of fresh) {
      const node = shown.get(key) ?? wanted;
      if (node !== wanted) adopt(node, wanted);
      if (node === next || node.contains(held)) next = node.nextSibling;
      else parent.insertBefore(node, next);
    }
  }

  /** Like update, for the element with an id. */
  const fill = (id, ...children) => update(document.getElementById(id), ...children);

  return { make, update, fill };
})();
